#include "sim/programs/servers/traffic/mysql.h"

#include <utility>

#include "sim/base/credentials.h"
#include "sim/programs/servers/traffic/mysql_fields.h"
#include "sim/programs/servers/traffic/sql.h"

namespace seedbed::traffic {

namespace {

// Capabilities. Only MariaDB has the upper 32 bits.
constexpr std::uint64_t kIsMysql = 1, kCompress = 1 << 5, kProtocol41 = 1 << 9, kSsl = 1 << 11,
                        kDeprecateEof = 1 << 24, kOptionalMetadata = 1 << 25, kZstd = 1 << 26,
                        kQueryAttributes = 1 << 27, kExtendedMetadata = 1ULL << 35,
                        kCacheMetadata = 1ULL << 36;
// The status flags of the server.
constexpr std::uint64_t kInTransaction = 1, kAutocommit = 2, kMoreResults = 8, kHasCursor = 0x40;
/// MariaDB lets a client execute a statement before it has learned its id.
constexpr std::uint64_t kLatestStatement = UINT32_MAX;
constexpr std::size_t kMostStatements = 1'000, kMostColumns = 4'096;

bool has_bit(std::string_view bitmap, std::size_t index) {
  return index / 8 < bitmap.size() && (bitmap[index / 8] >> index % 8 & 1) != 0;
}

}  // namespace

bool MysqlDecoder::feed(bool is_from_client, std::string_view bytes, Parts& parts) {
  constexpr std::size_t kHeader = 4, kLargestPacket = 0xffffff, kLongestPayload = 16 * kLongestText;
  Side& side = is_from_client ? client_ : server_;
  side.stream.read(bytes, [&](std::string_view unread) -> std::uint64_t {
    const std::uint64_t length = MysqlFields(unread).number(3);
    const std::size_t kept = std::min<std::uint64_t>(length, kLongestPayload);
    if (has_ended_ || unread.size() < kHeader + kept) return 0;
    const MysqlFields payload(unread.substr(kHeader, kept));
    if (std::exchange(side.continues, length == kLargestPacket)) return kHeader + length;
    if (!is_from_client) on_server(payload, parts);
    else if (!std::exchange(has_logged_in_, true)) on_login(payload);
    else if (is_uploading_) is_uploading_ = length > 0;
    else if (unread[3] == 0) on_command(payload, parts);  // Any other continues a login.
    return kHeader + length;
  });
  return !has_ended_;
}

std::string MysqlDecoder::query_packet(std::string_view sql) const {
  const std::string payload = std::string("\3\0\1", has(kQueryAttributes) ? 3 : 1).append(sql);
  return std::string{static_cast<char>(payload.size()), 0, 0, 0} + payload;
}

// --- The handshake

void MysqlDecoder::on_greeting(MysqlFields fields) {
  fields.bytes(fields.rest().find('\0'));  // The versions.
  fields.bytes(14);                        // The connection's id, and a part of the salt.
  capabilities_ = fields.number(2);
  fields.bytes(3);
  capabilities_ |= fields.number(2) << 16;
  fields.bytes(7);
  if (!has(kIsMysql)) capabilities_ |= fields.number(4) << 32;
  expects_ = Expects::kResult;
}

void MysqlDecoder::on_login(MysqlFields fields) {
  std::uint64_t wanted = fields.number(4);
  fields.bytes(24);
  if ((wanted & kIsMysql) == 0) wanted |= fields.number(4) << 32;
  capabilities_ &= wanted;
  has_ended_ = !has(kProtocol41) || has(kSsl | kCompress | kZstd | kOptionalMetadata);
  awaited_.push_back({kLogin});
}

// --- Commands

/// Without autocommit, the first statement that uses a table begins a transaction.
Part MysqlDecoder::request_of(std::string_view sql) const {
  Part request = {Part::Kind::kRequest, route_of_sql(sql, Dialect::kMysql),
                  masked_sql(sql, Dialect::kMysql).text};
  if (is_in_transaction_ || (!commits_itself_ && request.name.contains(' ')))
    request.is_in_transaction = true;
  return request;
}

void MysqlDecoder::on_command(MysqlFields fields, Parts& parts) {
  const auto command = static_cast<Command>(fields.number(1));
  has_ended_ = command == kBinlogDump || command == kBinlogDumpGtid || awaited_.size() > 100'000;
  if (command == kQuit) return;
  if (command == kExecute || command == kBulkExecute) return on_execute(command, fields, parts);
  if (command == kClose) return void(statements_.erase(fields.number(4)));
  if (command == kLongData) {
    const auto known = statements_.find(fields.number(4));
    if (known != statements_.end()) known->second.sent_apart.insert(fields.number(2));
    return;
  }
  if (command == kQuery && has(kQueryAttributes)) {
    Statement attributes;
    const std::uint64_t count = fields.count();
    fields.count();
    read_parameters(fields, count, attributes);
  }
  awaited_.push_back({command});
  if (command == kQuery) parts.push_back(request_of(fields.rest()));
  if (command != kPrepare) return;
  const std::string& sql = awaited_.back().sql = fields.rest();
  const auto parameters = std::ranges::count(tokens_of_sql(sql, Dialect::kMysql), "?");
  statements_[kLatestStatement] = {sql, static_cast<std::uint64_t>(parameters)};
}

/// Returns as many of the values as the packet still holds.
std::vector<std::string> MysqlDecoder::read_parameters(MysqlFields& fields, std::uint64_t count,
                                                       Statement& statement) const {
  std::vector<std::string> values;
  if (count == 0) return values;
  const std::string_view nulls = fields.bytes((count + 7) / 8);
  if (fields.number(1) == 1) {
    for (statement.types.clear(); statement.types.size() < count && !fields.rest().empty();) {
      statement.types.push_back(fields.number(2));
      if (has(kQueryAttributes)) fields.text();
    }
  }
  for (std::size_t i = 0; i < statement.types.size(); ++i) {
    if (has_bit(nulls, i)) values.emplace_back("NULL");
    else if (statement.sent_apart.contains(i) || fields.rest().empty()) values.emplace_back();
    else values.push_back(fields.value(statement.types[i]));
  }
  statement.sent_apart.clear();
  return values;
}

void MysqlDecoder::on_execute(Command command, MysqlFields fields, Parts& parts) {
  constexpr std::uint64_t kHasCount = 8, kHasTypes = 128;
  const std::uint64_t id = fields.number(4);
  Statement unknown = {"EXECUTE"};
  Statement& statement = statements_.contains(id) ? statements_[id] : unknown;
  std::uint64_t count = statement.parameters;
  const std::uint64_t flags = fields.number(command == kExecute ? 5 : 2);
  std::vector<std::string> values;
  if (command == kExecute) {
    if (has(kQueryAttributes) && (count > 0 || (flags & kHasCount) != 0)) count = fields.count();
    values = read_parameters(fields, count, statement);
  } else if (count > 0) {
    statement.types.resize(count);
    for (std::size_t i = 0; i < count && (flags & kHasTypes) != 0; ++i)
      statement.types[i] = fields.number(2);
    while (!fields.rest().empty())
      values.push_back(
          fields.number(1) != 0 ? "NULL" : fields.value(statement.types[values.size() % count]));
  }
  std::string& text = parts.emplace_back(request_of(statement.sql)).text;
  text.resize(std::min(text.size(), kLongestText / 2));
  const auto secrets = masked_sql(statement.sql, Dialect::kMysql).secret_parameters;
  for (std::size_t i = 0; i < values.size(); ++i)
    append_word(text, secrets.contains(i % count) ? detail::kMask : values[i]);
  awaited_.push_back({command, id});
}

// --- Responses

void MysqlDecoder::on_server(MysqlFields fields, Parts& parts) {
  if (expects_ == Expects::kGreeting) return on_greeting(fields);
  if (awaited_.empty()) return;
  if (fields.rest().starts_with('\xff')) return on_error(fields, parts);
  const Command command = awaited_.front().command;
  // A row that begins with this byte has at least 16 MiB.
  const bool is_end = fields.rest().starts_with('\xfe') && !server_.continues;
  if (expects_ == Expects::kRows || command == kFetch || command == kFieldList)
    return is_end ? end_result(fields, parts) : on_row(fields);
  if (expects_ == Expects::kResult) return on_result(fields, parts);
  if (expects_ == Expects::kEndOfColumns) {
    expects_ = Expects::kRows;
    if (command == kPrepare) respond("ok", parts);
    else if ((MysqlFields(fields).number(5) >> 24 & kHasCursor) != 0) end_result(fields, parts);
    return;
  }
  if (skipped_packets_ > 0) --skipped_packets_;
  else on_column(fields);
  after_columns(parts);
}

void MysqlDecoder::on_result(MysqlFields fields, Parts& parts) {
  Awaited& awaited = awaited_.front();
  if (awaited.command == kPrepare) return on_prepared(fields, parts);
  if (fields.rest().starts_with('\0')) return end_result(fields, parts);
  if (awaited.command == kLogin) return;
  if (!is_request(awaited.command)) return respond("ok", parts);
  if (fields.rest().starts_with('\xfb')) return void(is_uploading_ = true);
  if (awaited.statement == kLatestStatement) awaited.statement = last_prepared_;
  expects_ = Expects::kColumns, missing_columns_ = fields.count();
  columns_.clear();
  if (has(kCacheMetadata) && fields.rest().starts_with('\0')) {
    missing_columns_ = 0;
    if (statements_.contains(awaited.statement)) columns_ = statements_[awaited.statement].columns;
  }
  after_columns(parts);
}

void MysqlDecoder::on_prepared(MysqlFields fields, Parts& parts) {
  fields.bytes(1);
  awaited_.front().statement = last_prepared_ = fields.number(4);
  expects_ = Expects::kColumns, missing_columns_ = fields.number(2);
  const std::uint64_t parameters = fields.number(2);
  skipped_packets_ = parameters + (parameters > 0 && !has(kDeprecateEof) ? 1 : 0);
  if (statements_.size() >= kMostStatements) statements_.erase(statements_.begin());
  statements_[last_prepared_] = {awaited_.front().sql, parameters};
  after_columns(parts);
}

void MysqlDecoder::on_column(MysqlFields fields) {
  constexpr std::uint64_t kUnsignedFlag = 32;
  --missing_columns_;
  for (int i = 0; i < 4; ++i)
    fields.text();  // The catalog, the schema, and two names of the table.
  const std::string_view alias = fields.text(), name = fields.text();
  if (has(kExtendedMetadata)) fields.text();
  fields.bytes(7);
  Column column = {fields.number(1), detail::is_secret_name(alias) || detail::is_secret_name(name)};
  if ((fields.number(2) & kUnsignedFlag) != 0) column.type |= MysqlFields::kUnsigned;
  if (columns_.size() < kMostColumns) columns_.push_back(column);
}

/// Does nothing while descriptions are still to come.
void MysqlDecoder::after_columns(Parts& parts) {
  if (skipped_packets_ > 0 || missing_columns_ > 0) return;
  const Awaited& awaited = awaited_.front();
  if (statements_.contains(awaited.statement)) statements_[awaited.statement].columns = columns_;
  expects_ = has(kDeprecateEof) ? Expects::kRows : Expects::kEndOfColumns;
  if (awaited.command == kPrepare && (has(kDeprecateEof) || columns_.empty())) respond("ok", parts);
}

void MysqlDecoder::on_row(MysqlFields fields) {
  constexpr std::size_t kFirstBit = 10;  // The header's byte and two unused bits precede it.
  const bool is_binary = awaited_.front().command != kQuery;
  const std::string_view nulls =
      fields.bytes(is_binary ? (kFirstBit + columns_.size() + 7) / 8 : 0);
  for (std::size_t i = 0; i < columns_.size() && response_.size() < kLongestText; ++i) {
    const std::string value = has_bit(nulls, kFirstBit + i) ? "NULL"
                              : is_binary                   ? fields.value(columns_[i].type)
                                                            : std::string(fields.text());
    append_word(response_, columns_[i].is_secret ? detail::kMask : value);
  }
}

void MysqlDecoder::on_error(MysqlFields fields, Parts& parts) {
  const std::string code = std::to_string(fields.number(3) >> 8);
  if (code == "65535") return;  // MariaDB reports its progress in this way.
  if (!error_of_preparation_.empty())
    return respond(std::exchange(error_of_preparation_, ""), parts);
  if (fields.rest().starts_with('#')) fields.bytes(6);  // The SQLSTATE.
  append_word(response_, fields.rest());
  if (code == kDeadlock) is_in_transaction_ = false;
  if (awaited_.front().command == kPrepare) {
    if (awaited_.size() > 1 && awaited_[1].statement == kLatestStatement)
      return error_of_preparation_ = code, awaited_.pop_front();
    parts.emplace_back(request_of(awaited_.front().sql)).kind = Part::Kind::kFailedRequest;
    parts.push_back({Part::Kind::kResponse, code, response_});
  }
  respond(code, parts);
}

void MysqlDecoder::end_result(MysqlFields fields, Parts& parts) {
  const bool is_ok = fields.number(1) == 0;
  if (is_ok || has(kDeprecateEof)) {
    const std::uint64_t rows = fields.count(), id = fields.count();
    if (is_ok) append_word(response_, rows == 1 ? "1 row" : std::to_string(rows) + " rows");
    if (is_ok && id > 0) append_word(response_, "with id " + std::to_string(id));
  } else {
    fields.bytes(2);  // The number of warnings.
  }
  const std::uint64_t flags = fields.number(2);
  is_in_transaction_ = (flags & kInTransaction) != 0, commits_itself_ = (flags & kAutocommit) != 0;
  expects_ = Expects::kResult;
  if ((flags & kMoreResults) == 0) respond("ok", parts);
}

void MysqlDecoder::respond(std::string status, Parts& parts) {
  // Another command may end a transaction too, as the reset of a pool's connection does.
  const bool is_answer = is_request(awaited_.front().command);
  parts.push_back({.kind = is_answer ? Part::Kind::kResponse : Part::Kind::kMoreOfResponse,
                   .name = std::move(status),
                   .text = is_answer ? response_ : ""});
  awaited_.pop_front();
  if (awaited_.empty()) parts.back().is_in_transaction = is_in_transaction_;
  expects_ = Expects::kResult, skipped_packets_ = 0;
  response_.clear(), columns_.clear();
}

}  // namespace seedbed::traffic
