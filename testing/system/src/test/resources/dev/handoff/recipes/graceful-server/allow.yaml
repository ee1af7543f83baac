allow:
  commands: [/usr/bin/python3]
