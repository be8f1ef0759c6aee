// A vector that allocates nothing until it has more than N items.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstddef>

namespace seedbed {

template <class T, std::size_t N>
using SmallVector = boost::container::small_vector<T, N>;

}  // namespace seedbed
