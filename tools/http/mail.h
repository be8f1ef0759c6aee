// The server's side of SMTP (RFC 5321). The caller's own network stack provides TLS, so STARTTLS
// changes nothing here.
#pragma once

#include "tools/http/commands.h"
#include "tools/http/connection.h"

namespace seedbed::http {

/// It accepts any credentials and any recipient. `store` returns whether the message is durable.
void receive_mail(Connection& connection, const std::function<bool(const Call&)>& store);

}  // namespace seedbed::http
