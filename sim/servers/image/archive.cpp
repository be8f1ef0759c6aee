#include "sim/servers/image/archive.h"

#include <dlfcn.h>

#include <clocale>
#include <ctime>

namespace seedbed::external {

namespace {

// The results of libarchive's functions. A warning leaves the entry usable.
constexpr int kArchiveEnd = 1, kArchiveWarning = -20;

template <class Function>
Function* libarchive(const char* name) {
  static void* const library = dlopen("libarchive.so.13", RTLD_NOW | RTLD_LOCAL);
  void* const function = library != nullptr ? dlsym(library, name) : nullptr;
  if (function != nullptr) return reinterpret_cast<Function*>(function);
  throw ImageError("images need libarchive; install it with: apt-get install libarchive13");
}

std::string text_field(const char* function, void* of) {
  const char* const text = libarchive<const char*(void*)>(function)(of);
  return text != nullptr ? text : "";
}

}  // namespace

TarReader::TarReader(const std::string& file)
    : archive_(libarchive<void*()>("archive_read_new")(),
               libarchive<int(void*)>("archive_read_free")) {
  for (const char* support :
       {"archive_read_support_format_tar", "archive_read_support_format_empty",
        "archive_read_support_filter_gzip", "archive_read_support_filter_zstd",
        "archive_read_support_filter_bzip2", "archive_read_support_filter_xz"}) {
    libarchive<int(void*)>(support)(archive_.get());
  }
  const auto open = libarchive<int(void*, const char*, std::size_t)>("archive_read_open_filename");
  if (open(archive_.get(), file.c_str(), buffer_.size()) != 0) fail();
}

void TarReader::fail() const {
  throw ImageError("it is not a complete tar archive: " +
                   text_field("archive_error_string", archive_.get()));
}

std::optional<TarReader::Entry> TarReader::next() {
  // libarchive converts the UTF-8 names of pax headers to the thread's locale.
  static const locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  const std::unique_ptr<std::remove_pointer_t<locale_t>, locale_t (*)(locale_t)> restore(
      uselocale(utf8), uselocale);
  void* entry = nullptr;
  const int result =
      libarchive<int(void*, void**)>("archive_read_next_header")(archive_.get(), &entry);
  if (result == kArchiveEnd) return std::nullopt;
  if (result != 0 && result != kArchiveWarning) fail();
  return Entry{text_field("archive_entry_pathname", entry),
               libarchive<mode_t(void*)>("archive_entry_mode")(entry),
               libarchive<std::time_t(void*)>("archive_entry_mtime")(entry),
               text_field("archive_entry_symlink", entry),
               text_field("archive_entry_hardlink", entry)};
}

std::string_view TarReader::read() {
  const ssize_t size = libarchive<ssize_t(void*, void*, std::size_t)>("archive_read_data")(
      archive_.get(), buffer_.data(), buffer_.size());
  if (size < 0) fail();
  return {buffer_.data(), static_cast<std::size_t>(size)};
}

}  // namespace seedbed::external
