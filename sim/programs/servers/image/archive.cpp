#include "sim/programs/servers/image/archive.h"

#if __has_include(<archive_entry.h>)
#include <archive.h>
#include <archive_entry.h>
#include <dlfcn.h>

#include <clocale>

namespace seedbed::servers {

namespace {

void* libarchive_function(const char* name) {
  static void* const library = dlopen("libarchive.so.13", RTLD_NOW | RTLD_LOCAL);
  if (void* const function = library != nullptr ? dlsym(library, name) : nullptr) return function;
  throw ImageError("images need libarchive; install it with: apt-get install libarchive13");
}
#define SEEDBED_LIBARCHIVE(name) reinterpret_cast<decltype(&(name))>(libarchive_function(#name))

std::string text_or_empty(const char* text) { return text != nullptr ? text : ""; }

}  // namespace

TarReader::TarReader(const std::string& file)
    : archive_(SEEDBED_LIBARCHIVE(archive_read_new)(), SEEDBED_LIBARCHIVE(archive_read_free)) {
  for (const auto support : {SEEDBED_LIBARCHIVE(archive_read_support_format_tar),
                             SEEDBED_LIBARCHIVE(archive_read_support_format_empty),
                             SEEDBED_LIBARCHIVE(archive_read_support_filter_gzip),
                             SEEDBED_LIBARCHIVE(archive_read_support_filter_zstd),
                             SEEDBED_LIBARCHIVE(archive_read_support_filter_bzip2),
                             SEEDBED_LIBARCHIVE(archive_read_support_filter_xz)})
    support(archive_.get());
  const auto open = SEEDBED_LIBARCHIVE(archive_read_open_filename);
  if (open(archive_.get(), file.c_str(), buffer_.size()) != ARCHIVE_OK) fail();
}

void TarReader::fail() const {
  throw ImageError("it is not a complete tar archive: " +
                   text_or_empty(SEEDBED_LIBARCHIVE(archive_error_string)(archive_.get())));
}

std::optional<TarReader::Entry> TarReader::next() {
  // libarchive converts the UTF-8 names of pax headers to the thread's locale.
  static const locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  const std::unique_ptr<std::remove_pointer_t<locale_t>, locale_t (*)(locale_t)> restore(
      uselocale(utf8), uselocale);
  archive_entry* entry = nullptr;
  const int result = SEEDBED_LIBARCHIVE(archive_read_next_header)(archive_.get(), &entry);
  if (result == ARCHIVE_EOF) return std::nullopt;
  if (result != ARCHIVE_OK && result != ARCHIVE_WARN) fail();
  return Entry{text_or_empty(SEEDBED_LIBARCHIVE(archive_entry_pathname)(entry)),
               SEEDBED_LIBARCHIVE(archive_entry_mode)(entry),
               SEEDBED_LIBARCHIVE(archive_entry_mtime)(entry),
               text_or_empty(SEEDBED_LIBARCHIVE(archive_entry_symlink)(entry)),
               text_or_empty(SEEDBED_LIBARCHIVE(archive_entry_hardlink)(entry))};
}

std::string_view TarReader::read() {
  const la_ssize_t size =
      SEEDBED_LIBARCHIVE(archive_read_data)(archive_.get(), buffer_.data(), buffer_.size());
  if (size < 0) fail();
  return {buffer_.data(), static_cast<std::size_t>(size)};
}

}  // namespace seedbed::servers
#else
namespace seedbed::servers {

TarReader::TarReader(const std::string&) : archive_(nullptr, nullptr) { fail(); }
void TarReader::fail() const { throw ImageError("Seedbed was built without libarchive-dev"); }
std::optional<TarReader::Entry> TarReader::next() { fail(); }
std::string_view TarReader::read() { fail(); }

}  // namespace seedbed::servers
#endif
