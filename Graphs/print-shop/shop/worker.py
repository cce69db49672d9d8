"""Charges for orders and has them printed, until no job is due. Run: python3 shop/worker.py"""

import logging
import sqlite3

import partners
import store


def take_payment(db: sqlite3.Connection, order_id: str) -> None:
    partners.charge(cents=900, idempotency_key=order_id)
    with db:
        store.enqueue(db, "prints", order_id)


def print_photos(db: sqlite3.Connection, order_id: str) -> None:
    partners.submit_print(reference=order_id)


def work(db: sqlite3.Connection) -> None:
    while job := store.lease(db):
        job_id, queue, order_id = job
        try:
            {"payments": take_payment, "prints": print_photos}[queue](db, order_id)
        except OSError:
            logging.exception("job %s comes again when its lease ends", job_id)
            continue
        with db:
            db.execute("DELETE FROM jobs WHERE id = ?", (job_id,))


if __name__ == "__main__":
    work(store.connect())
