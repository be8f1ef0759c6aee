// A set in one sorted vector, for sets that are traversed more often than they change.
#pragma once

#include <boost/container/flat_set.hpp>

namespace seedbed {

template <class Key>
using FlatSet = boost::container::flat_set<Key>;

}  // namespace seedbed
