// The client/server protocol of MySQL and MariaDB. A request is a query, or one execution of a
// prepared statement. The server answers commands in their order.
#pragma once

#include "sim/programs/servers/traffic/decoder.h"

namespace seedbed::traffic {

class MysqlFields;

class MysqlDecoder {
 public:
  static constexpr std::string_view kName = "MySQL", kDeadlock = "1213";
  enum Command : std::uint8_t {
    kQuit = 0x01,
    kQuery = 0x03,
    kFieldList = 0x04,
    kLogin = 0x11,
    kBinlogDump = 0x12,
    kPrepare = 0x16,
    kExecute = 0x17,
    kLongData = 0x18,
    kClose = 0x19,
    kFetch = 0x1c,
    kBinlogDumpGtid = 0x1e,
    kBulkExecute = 0xfa,
  };
  static bool is_request(Command c) { return c == kQuery || c == kExecute || c == kBulkExecute; }

  bool feed(bool is_from_client, std::string_view bytes, Parts& parts);
  /// Returns the packet with which this client would send a short statement.
  std::string query_packet(std::string_view sql) const;
  bool awaits_one_command() const { return awaited_.size() == 1; }

 private:
  enum class Expects : std::uint8_t { kGreeting, kResult, kColumns, kEndOfColumns, kRows };
  struct Side {
    Stream stream;
    bool continues = false;  // The last packet had the largest size, so its message goes on.
  };
  struct Column {
    std::uint64_t type = 0;
    bool is_secret = false;
  };
  struct Statement {
    std::string sql;
    std::uint64_t parameters = 0;
    std::vector<std::uint64_t> types = {};  // Those of its parameters at the last execution.
    std::set<std::uint64_t> sent_apart = {};
    std::vector<Column> columns = {};  // MariaDB need not describe them again.
  };
  struct Awaited {
    Command command = kQuery;
    std::uint64_t statement = 0;
    std::string sql = {};
  };

  bool has(std::uint64_t capability) const { return (capabilities_ & capability) != 0; }
  void on_greeting(MysqlFields fields);
  void on_login(MysqlFields fields);
  void on_command(MysqlFields fields, Parts& parts);
  void on_execute(Command command, MysqlFields fields, Parts& parts);
  std::vector<std::string> read_parameters(MysqlFields& fields, std::uint64_t count,
                                           Statement& statement) const;
  Part request_of(std::string_view sql) const;
  void on_server(MysqlFields fields, Parts& parts);
  void on_result(MysqlFields fields, Parts& parts);
  void on_prepared(MysqlFields fields, Parts& parts);
  void on_column(MysqlFields fields);
  void after_columns(Parts& parts);
  void on_row(MysqlFields fields);
  void on_error(MysqlFields fields, Parts& parts);
  void end_result(MysqlFields fields, Parts& parts);
  void respond(std::string status, Parts& parts);

  Side client_, server_;
  std::uint64_t capabilities_ = 0;  // After the login, those that both sides have.
  std::map<std::uint64_t, Statement> statements_;
  std::uint64_t last_prepared_ = 0;
  std::deque<Awaited> awaited_;
  Expects expects_ = Expects::kGreeting;
  std::uint64_t skipped_packets_ = 0, missing_columns_ = 0;
  std::vector<Column> columns_;
  std::string response_, error_of_preparation_;
  bool has_logged_in_ = false, is_uploading_ = false, has_ended_ = false;
  bool is_in_transaction_ = false, commits_itself_ = true;
};

}  // namespace seedbed::traffic
