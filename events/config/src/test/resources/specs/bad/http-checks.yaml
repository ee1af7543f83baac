# expect 16:61: unknown key 'uri' in http; did you mean 'url'? (allowed: url, status, body, host, tls)
# expect 17:93: '600' is not a status; a status from 100 to 599, a range such as 200-299, or a list of these
# expect 17:98: '299-200' is not a status; a status from 100 to 599, a range such as 200-299, or a list of these
# expect 18:87: 'status' of http is an empty list; at least one: [200, 204]
# expect 19:85: '</(html' is not a regular expression: Unclosed group at character 8; a Java regular expression of at most 1000 characters, for example (?i)</ *html *>
# expect 20:86: unknown key 'verifi' in tls of http; did you mean 'verify'? (allowed: verify, server-name, ca, certificate, key)
# expect 21:85: 'host' of http cannot be 'a b'; the name or address of a host
# expect 22:99: 'server-name' of tls of http cannot be 'a:b'; a host name, for example www.example.com
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve], monitor: {http: {uri: "http://h/"}}}
      t: {type: process, command: [serve], monitor: {http: {url: "http://h/", status: [200, 600, 299-200]}}}
      u: {type: process, command: [serve], monitor: {http: {url: "http://h/", status: []}}}
      v: {type: process, command: [serve], monitor: {http: {url: "http://h/", body: "</(html"}}}
      w: {type: process, command: [serve], monitor: {http: {url: "https://h/", tls: {verifi: false}}}}
      x: {type: process, command: [serve], monitor: {http: {url: "http://h/", host: "a b"}}}
      y: {type: process, command: [serve], monitor: {http: {url: "https://h/", tls: {server-name: "a:b"}}}}
