"""Stand-ins for the clients of a payment provider and a photo lab. Both drop a request whose key they have seen."""

import dbm.dumb
import uuid


def is_new(key: str) -> bool:
    with dbm.dumb.open("partners") as seen:
        if key in seen:
            return False
        seen[key] = ""
        return True


def charge(cents: int, idempotency_key: str | None = None) -> None:
    if is_new(f"charge {idempotency_key or uuid.uuid4()}"):
        print(f"charged {cents} cents")


def submit_print(reference: str) -> None:
    if is_new(f"print {reference}"):
        print(f"printed {reference}")
