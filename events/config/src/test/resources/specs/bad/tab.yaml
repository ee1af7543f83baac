# expect 4:1: this is not YAML: found character '\t(TAB)' that cannot start any token. (Do not use \t(TAB) for indentation); check indentation, colons, quotes
cluster: web
nodes:
	a: {}
