"""Takes orders and requests for a free reprint. Run: python3 shop/api.py"""

import os
import sqlite3
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer

import store


def place_order(db: sqlite3.Connection, order_id: str) -> None:
    with db:
        if store.add_order(db, order_id, "paid"):
            store.enqueue(db, "payments", order_id)


def request_reprint(db: sqlite3.Connection, order_id: str) -> None:
    """A reprint is an order of its own, which skips the payment."""
    with db:
        if store.add_order(db, order_id, "free"):
            store.enqueue(db, "prints", order_id)


class Api(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        _, path, order_id = self.path.split("/")
        with closing(store.connect()) as db:
            {"orders": place_order, "reprints": request_reprint}[path](db, order_id)
        self.send_response(204)
        self.end_headers()


if __name__ == "__main__":
    HTTPServer(("127.0.0.1", int(os.environ.get("PORT", 8080))), Api).serve_forever()
