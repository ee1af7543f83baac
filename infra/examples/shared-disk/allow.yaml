allow:
  commands:
    - [/usr/bin/pg_isready, -h, 127.0.0.1, -p, "5432"]
