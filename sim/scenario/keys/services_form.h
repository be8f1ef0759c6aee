// `workload: { kind: calls, services: [...] }`: the services and the calls between them.
//
//   services:
//     - { service: shop, workers: 200, calls: [stock, { to: payment, timeout: 200ms }] }
//     - { service: stock, instances: 3, service_time: { exponential: 5ms } }
//     - { service: payment, service_time: 20ms, error_rate: 0.1% }
#pragma once

#include <memory>

#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/forms/shape.h"
#include "sim/workload/service_graph.h"

namespace seedbed {

struct ServicesForm {
  void read(const Cursor& at, std::shared_ptr<const calls::ServiceGraph>& out) const;
  Shape shape() const;
};

}  // namespace seedbed
