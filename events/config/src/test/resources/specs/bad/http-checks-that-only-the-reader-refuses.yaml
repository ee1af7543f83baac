# expect 11:85: '*' is not a regular expression: Dangling meta character * at character 1; a Java regular expression of at most 1000 characters, for example (?i)</ *html *>
# expect 12:87: '299-200' is not a status; a status from 100 to 599, a range such as 200-299, or a list of these
# expect 13:84: 'tls' is set for a plain http URL; https://… in 'url', or no 'tls'
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve], monitor: {http: {url: "http://h/", body: "*"}}}
      t: {type: process, command: [relay], monitor: {http: {url: "http://h/", status: 299-200}}}
      u: {type: process, command: [cache], monitor: {http: {url: "http://h/", tls: {verify: false}}}}
