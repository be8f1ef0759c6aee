// The keys of a service that runs an image. Their words name files of the image, not of the host.
#pragma once

#include <string>
#include <vector>

#include "sim/programs/servers/spec/application.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"

namespace seedbed::servers {

/// The name of an image, `host`, or the path of an archive or a layout.
struct ImageForm {
  void read(const Cursor& at, std::string& out) const;
  /// Reports an invalid name, and makes a path absolute.
  static void check(const Cursor& at, std::string& out);
  Shape shape() const;
};

/// A list of words, which may be empty, or a line. A line with shell syntax runs in /bin/sh.
struct ImageCommandForm {
  void read(const Cursor& at, std::vector<std::string>& out) const;
  Shape shape() const;
};

bool may_be_mounted(const std::string& path);
/// Reports a path at which nothing can be mounted, and returns its normal form.
std::string mount_target(const Cursor& at, const std::string& path);

/// A map from targets to sources, or for the other kinds a list of targets. It appends to `out`.
struct MountsForm {
  tracer::Mount::Kind kind;
  void read(const Cursor& at, std::vector<tracer::Mount>& out) const;
  Shape shape() const;
};

struct AddressForm {
  void read(const Cursor& at, std::string& out) const;
  Shape shape() const;
};

}  // namespace seedbed::servers
