"""The shop's database. Its table `jobs` holds both queues, so a job commits with the row that causes it."""

import sqlite3
import time

SCHEMA = """
CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, kind TEXT);
CREATE TABLE IF NOT EXISTS jobs (
    id INTEGER PRIMARY KEY AUTOINCREMENT, queue TEXT, order_id TEXT, deliveries INTEGER DEFAULT 0, due REAL DEFAULT 0
);
"""
LEASE_SECONDS = 60
MAX_DELIVERIES = 10


def connect() -> sqlite3.Connection:
    db = sqlite3.connect("shop.db")
    db.executescript(SCHEMA)
    return db


def add_order(db: sqlite3.Connection, order_id: str, kind: str) -> bool:
    """False if the order is there already."""
    return db.execute("INSERT OR IGNORE INTO orders VALUES (?, ?)", (order_id, kind)).rowcount == 1


def enqueue(db: sqlite3.Connection, queue: str, order_id: str) -> None:
    db.execute("INSERT INTO jobs (queue, order_id) VALUES (?, ?)", (queue, order_id))


def lease(db: sqlite3.Connection) -> tuple[int, str, str] | None:
    """Hides the next job for a while. One that has had all its deliveries stays in the table, for support."""
    now = time.time()
    with db:
        job: tuple[int, str, str] | None = db.execute(
            "UPDATE jobs SET deliveries = deliveries + 1, due = ?"
            " WHERE id = (SELECT min(id) FROM jobs WHERE due <= ? AND deliveries < ?) RETURNING id, queue, order_id",
            (now + LEASE_SECONDS, now, MAX_DELIVERIES),
        ).fetchone()
    return job
