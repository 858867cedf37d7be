"""Makes a local broker look distant, with a TCP relay on loopback that delays all data.

`python delay_relay.py MILLISECONDS COMMAND...` runs a command with such a broker in
KAFKA_BOOTSTRAP_SERVERS. The relay has no TCP window, so it stands for a broker with large socket
buffers. As in a real cluster, the broker's requests to itself are not delayed.
"""

import asyncio
import contextlib
import os
import socket
import subprocess
import sys
import threading
import time

from kafka_broker import Broker

CHUNK_BYTES = 1 << 20


class DistantBroker(Broker):
    """A broker that clients reach only through the relay at `address`.

    `round_trip` is the added delay in seconds.
    """

    def __init__(self, round_trip):
        self.round_trip = round_trip
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{self._listener.getsockname()[1]}"
        # The broker replaces the port 0 with that of the listener.
        properties = f"""\
advertised.listeners=PLAINTEXT://{self.address},DIRECT://127.0.0.1:0
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,DIRECT:PLAINTEXT
inter.broker.listener.name=DIRECT
"""
        super().__init__(protocols=("DIRECT",), properties=properties)
        threading.Thread(target=asyncio.run, args=[self._serve()], daemon=True).start()

    async def _serve(self):
        server = await asyncio.start_server(self._relay, sock=self._listener, limit=CHUNK_BYTES)
        await server.serve_forever()

    async def _relay(self, from_client, to_client):
        to_client.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        from_broker, to_broker = await asyncio.open_connection(
            "127.0.0.1", self.port, limit=CHUNK_BYTES
        )
        await asyncio.gather(
            self._forward(from_client, to_broker), self._forward(from_broker, to_client)
        )

    async def _forward(self, reader, writer):
        queue = asyncio.Queue()

        async def deliver():
            while entry := await queue.get():
                due, data = entry
                await asyncio.sleep(due - time.monotonic())
                if not writer.is_closing():
                    writer.write(data)
            writer.close()

        delivery = asyncio.create_task(deliver())
        with contextlib.suppress(OSError):
            while data := await reader.read(CHUNK_BYTES):
                queue.put_nowait((time.monotonic() + self.round_trip / 2, data))
        queue.put_nowait(None)
        await delivery


if __name__ == "__main__":
    with DistantBroker(int(sys.argv[1]) / 1000) as broker:
        environment = os.environ | {"KAFKA_BOOTSTRAP_SERVERS": broker.address}
        sys.exit(subprocess.run(sys.argv[2:], env=environment, check=False).returncode)
