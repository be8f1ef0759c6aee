"""A set in RabbitMQ, through Pika. Each element is published to one queue per client.

QUEUES is `quorum`, or `classic` for queues on one node whose messages are not persistent. The scenario
must have as many clients as nodes.
"""
import os
from pathlib import Path

import pika
from pika.adapters.utils.connection_workflow import AMQPConnectorException

from seedbed_adapter import NAME, NODES, TIMEOUT, serve

QUEUES = os.environ["QUEUES"]
PROPERTIES = pika.BasicProperties(delivery_mode=2 if QUEUES == "quorum" else 1)
UNCONFIRMED = Path("unconfirmed")


class Client:
    has_queues = False

    def __init__(self, node: str) -> None:
        parameters = pika.ConnectionParameters(node, socket_timeout=TIMEOUT, stack_timeout=2 * TIMEOUT)
        self.connection = pika.BlockingConnection(parameters)
        self.channel = self.connection.channel()
        self.channel.confirm_delivery()
        if not Client.has_queues:
            if QUEUES == "classic" and NAME != "c1":
                self.connection.sleep(0.5)  # A classic queue lives on the node that declares it first.
            for number in range(1, len(NODES) + 1):
                self.channel.queue_declare(f"c{number}", durable=True, arguments={"x-queue-type": QUEUES})
                self.channel.queue_bind(f"c{number}", "amq.fanout")
            Client.has_queues = True
        # A message that was not confirmed may have reached only some of the queues.
        if UNCONFIRMED.exists():
            self.add(int(UNCONFIRMED.read_text()))

    def add(self, element: int) -> None:
        UNCONFIRMED.write_text(str(element))
        self.channel.basic_publish("amq.fanout", "", str(element), PROPERTIES, mandatory=True)
        UNCONFIRMED.unlink()

    def read(self) -> list[int]:
        # Reading removes the messages, so a file keeps them in case this adapter is restarted.
        with open("received", "a+", buffering=1) as received:
            while (message := self.channel.basic_get(NAME))[0] is not None:
                delivery, _, body = message
                print(int(body), file=received)
                self.channel.basic_ack(delivery.delivery_tag)
            received.seek(0)
            return sorted({int(line) for line in received})

    def close(self) -> None:
        self.connection.close()


serve(Client, errors=(pika.exceptions.AMQPError, AMQPConnectorException))
