#include "tools/http/mime.h"

#include <algorithm>
#include <array>
#include <memory>

#include "sim/base/os/shared_library.h"

// These declarations of GMime 3 and GLib spare a build their many headers.
extern "C" {
void g_mime_init();
void* g_mime_stream_mem_new_with_buffer(const char* bytes, std::size_t size);
void* g_mime_stream_mem_new();
int g_mime_stream_reset(void* stream);
ssize_t g_mime_stream_read(void* stream, char* bytes, std::size_t size);
void* g_mime_parser_new_with_stream(void* stream);
void* g_mime_parser_construct_message(void* parser, void* options);
const char* g_mime_message_get_subject(void* message);
void g_mime_message_foreach(void* message, void (*visit)(void* parent, void* part, void* data),
                            void* data);
void* g_mime_message_part_get_message(void* part);
void* g_mime_object_get_header_list(void* object);
int g_mime_header_list_get_count(void* headers);
void* g_mime_header_list_get_header_at(void* headers, int index);
const char* g_mime_header_get_value(void* header);
void* g_mime_part_get_content(void* part);
ssize_t g_mime_data_wrapper_write_to_stream(void* content, void* stream);
char* g_mime_text_part_get_text(void* part);
std::size_t g_mime_part_get_type();
std::size_t g_mime_text_part_get_type();
std::size_t g_mime_message_part_get_type();
int g_type_check_instance_is_a(void* object, std::size_t type);
void g_object_unref(void* object);
void g_free(void* memory);
}

#define SEEDBED_MIME(function) SEEDBED_FROM(kGmime, g_mime_##function)

namespace seedbed::http {

namespace {

constexpr os::SharedLibrary kGmime = {
    {"libgmime-3.0.so.0"},
    "Seedbed cannot read mail without GMime; install it with: apt-get install libgmime-3.0-0"};

using Object = std::unique_ptr<void, void (*)(void*)>;
Object owned(void* object) { return {object, SEEDBED_FROM(kGmime, g_object_unref)}; }

void add_headers(void* object, std::string& text) {
  void* const headers = SEEDBED_MIME(object_get_header_list)(object);
  for (int i = 0; i < SEEDBED_MIME(header_list_get_count)(headers); ++i) {
    const char* const value =
        SEEDBED_MIME(header_get_value)(SEEDBED_MIME(header_list_get_header_at)(headers, i));
    text.append(value == nullptr ? "" : value) += kRecordedLineEnd;
  }
}

void add_message(void* message, std::string& text);

void add_part(void*, void* part, void* data) {
  std::string& text = *static_cast<std::string*>(data);
  const auto is = [&](std::size_t type) {
    return SEEDBED_FROM(kGmime, g_type_check_instance_is_a)(part, type) != 0;
  };
  add_headers(part, text);
  if (is(SEEDBED_MIME(message_part_get_type)()))
    return add_message(SEEDBED_MIME(message_part_get_message)(part), text);
  void* const content =
      is(SEEDBED_MIME(part_get_type)()) ? SEEDBED_MIME(part_get_content)(part) : nullptr;
  if (content == nullptr) return;
  if (is(SEEDBED_MIME(text_part_get_type)())) {
    // This is UTF-8. The bytes follow nevertheless, because the declared character set may be
    // wrong.
    const Object converted(SEEDBED_MIME(text_part_get_text)(part), SEEDBED_FROM(kGmime, g_free));
    if (converted) text.append(static_cast<const char*>(converted.get())) += kRecordedLineEnd;
  }
  const Object stream = owned(SEEDBED_MIME(stream_mem_new)());
  SEEDBED_MIME(data_wrapper_write_to_stream)(content, stream.get());
  SEEDBED_MIME(stream_reset)(stream.get());
  std::array<char, 4'096> bytes = {};
  for (ssize_t size = 0;
       (size = SEEDBED_MIME(stream_read)(stream.get(), bytes.data(), bytes.size())) > 0;)
    text.append(bytes.data(), static_cast<std::size_t>(size));
  text += kRecordedLineEnd;
}

void add_message(void* message, std::string& text) {
  if (message == nullptr) return;
  add_headers(message, text);
  SEEDBED_MIME(message_foreach)(message, add_part, &text);
}

}  // namespace

void decode_mail(Call& mail) {
  std::string raw = mail.body;
  std::ranges::replace(raw, kRecordedLineEnd, '\n');
  [[maybe_unused]] static const bool kIsReady = (SEEDBED_MIME(init)(), true);
  const Object stream = owned(SEEDBED_MIME(stream_mem_new_with_buffer)(raw.data(), raw.size())),
               parser = owned(SEEDBED_MIME(parser_new_with_stream)(stream.get())),
               message = owned(SEEDBED_MIME(parser_construct_message)(parser.get(), nullptr));
  if (!message) return;  // It has no headers.
  if (const char* const subject = SEEDBED_MIME(message_get_subject)(message.get()))
    mail.target.append(": ").append(subject);
  mail.body.clear();
  add_message(message.get(), mail.body);
}

}  // namespace seedbed::http
