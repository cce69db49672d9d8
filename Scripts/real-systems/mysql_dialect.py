"""Translates the SQL of the experiments, which is PostgreSQL's, for MySQL. The server rejects what is left over."""

import re

from experiment import require


def returned_column(sql: str) -> str | None:
    return sql.partition(" RETURNING ")[2] or None


def translate(sql: str, tables: dict[str, str]) -> list[str]:
    """`tables` has the statement that creates each table."""
    if sql.startswith("BEGIN "):
        # It holds for one transaction, so autocommit keeps the level of the session.
        return [sql.replace("BEGIN", "SET TRANSACTION"), "BEGIN"]
    if sql.startswith("CREATE TABLE"):
        # A column of type `text` cannot have a literal default.
        return [re.sub(r"\btext\b", "varchar(40)", sql)]
    if column := returned_column(sql):
        # The reply to the write then carries the new value. A later SELECT could see that of another client.
        write = sql.removesuffix(f" RETURNING {column}")
        sql, count = re.subn(rf"\b{column} = ({column} [+-] \d+)", rf"{column} = LAST_INSERT_ID(\1)", write)
        require(count == 1, f"`{write}`: MySQL can return only a counter that the statement changes")
    if insert := re.match(r"INSERT INTO (\w+) VALUES \((.*?)\)", sql):
        # Without a list of columns, MySQL wants a value for each.
        columns = re.findall(r"[(,] ?(\w+) ", tables[insert[1]])[: insert[2].count(",") + 1]
        sql = sql.replace(" VALUES", f" ({', '.join(columns)}) VALUES", 1)
    if sql.endswith(" ON CONFLICT DO NOTHING"):
        return [sql.removesuffix(" ON CONFLICT DO NOTHING").replace("INSERT", "INSERT IGNORE", 1)]
    return [sql.replace("ON CONFLICT (id) DO UPDATE SET", "ON DUPLICATE KEY UPDATE")]
