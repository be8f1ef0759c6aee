// The fuzz targets of the smaller parsers. Each returns whether the parser accepted the bytes, and
// throws std::logic_error if it violated a guarantee. The sanitizers find everything else.
#pragma once

#include <string_view>

namespace seedbed::fuzz {

/// A data file yields either a valid result or errors of one line each, never both.
bool try_samples(std::string_view bytes);
bool try_matrix(std::string_view bytes);
bool try_graphml(std::string_view bytes);
/// A gzip file that is accepted was read to its end: with more bytes appended, it is refused.
bool try_gzip(std::string_view bytes);
/// A record that is decoded, in any format, fits its schema and survives a round trip.
bool try_schema(std::string_view bytes);
/// The values of `maelstrom test`, one per line, are refused by name or become valid YAML.
bool try_maelstrom(std::string_view bytes);
/// The turns of a client and a server, separated by `~~`, become requests with bounded texts.
bool try_traffic(std::string_view bytes);
/// Requests of curl, Hurl or an .http file are refused, or survive the way to the client.
bool try_requests(std::string_view bytes);

}  // namespace seedbed::fuzz
