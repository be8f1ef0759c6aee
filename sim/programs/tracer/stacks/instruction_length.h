// The length of an instruction of x86-64, for the general and the SSE instructions that a compiler
// emits.
#pragma once

#include <cstddef>
#include <string_view>

namespace seedbed::tracer {

/// What follows each first byte of an opcode (Intel's manual, volume 2, appendix A):
///
///   0  nothing             m  operands (ModRM)               p  it is a prefix
///   1  a constant byte     M  operands and a constant byte   x  a second byte of the opcode
///   z  a constant word     Z  operands and a constant word   v  a constant of up to 64 bits
///   t, T  like M and Z for `test`, and otherwise like m      ?  it is not known here
inline constexpr std::string_view kOpcodeForms =
    "mmmm1z??mmmm1z?xmmmm1z??mmmm1z??"   // 00
    "mmmm1z??mmmm1z??mmmm1z??mmmm1z??"   // 20
    "pppppppppppppppp0000000000000000"   // 40
    "???mppppzZ1M????1111111111111111"   // 60
    "MZ?Mmmmmmmmmmmmm0000000000?00000"   // 80
    "????00001z00000011111111vvvvvvvv"   // a0
    "MM?0??MZ?0??01??mmmm????????????"   // c0
    "????????zz?1????p?pp00tT000000mm";  // e0

constexpr char form_of_second_opcode(unsigned byte) {
  if (byte >> 4 == 8) return 'z';
  if (byte == 0x05 || byte == 0x0b || byte == 0x31 || byte == 0xa2 || byte >> 3 == 0xc8 >> 3)
    return '0';
  const bool has_constant = byte >> 2 == 0x70 >> 2 || byte == 0x3a || byte == 0xa4 ||
                            byte == 0xac || byte == 0xba || byte == 0xc2 ||
                            (byte >= 0xc4 && byte <= 0xc6);
  return has_constant ? 'M' : 'm';
}

/// Returns 0 if the first instruction of the code is unknown or incomplete.
constexpr std::size_t instruction_length(std::string_view code) {
  std::size_t at = 0, word = 4;
  const auto next = [&] {
    return at++ < code.size() ? static_cast<unsigned char>(code[at - 1]) : 0U;
  };
  unsigned byte = next();
  bool is_wide = false;
  for (; kOpcodeForms[byte] == 'p'; byte = next()) {
    is_wide = byte >> 3 == 0x48 >> 3;
    word = is_wide ? 4 : byte == 0x66 ? 2 : word;
  }
  char form = kOpcodeForms[byte];
  if (form == '?') return 0;
  if (form == 'x') {
    form = form_of_second_opcode(byte = next());
    at += byte == 0x38 || byte == 0x3a ? 1 : 0;
  }
  if (std::string_view("mMZtT").find(form) != std::string_view::npos) {
    const unsigned operands = next(), mode = operands >> 6;
    const unsigned base = (mode != 3 && operands % 8 == 4 ? next() : operands) % 8;
    at += mode == 1 ? 1 : mode == 2 || (mode == 0 && base == 5) ? 4 : 0;
    if (form == 't' || form == 'T') form = operands / 8 % 8 != 0 ? 'm' : form == 't' ? 'M' : 'Z';
  }
  if (form == '1' || form == 'M') ++at;
  if (form == 'z' || form == 'Z' || form == 'v') at += form == 'v' && is_wide ? 8 : word;
  return at <= code.size() ? at : 0;
}

}  // namespace seedbed::tracer
