// The cryptographic hash of a file of the host.
#pragma once

#include <string>

namespace seedbed::os {

/// Returns the hash in hexadecimal, or "" if the file cannot be read or the algorithm is unknown.
/// Throws NotSimulated without OpenSSL.
std::string file_digest(const std::string& file, const std::string& algorithm = "sha256");

}  // namespace seedbed::os
