title: Two ways to test HTTPS
try: Misspell the Secret's name, and see which test notices.
choices:
  SECRET:
    label: "`secretName:`"
    options:
      - { label: site, with: { MAY: "", SHOWN: HTTP/ } }
      - { label: stie, with: { MAY: "! ", SHOWN: "curl: (60)" } }
files:
  tls.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBnjCCAUSgAwIBAgIUVm8K/b7/EuGKhn5bIobWBRuBpxswCgYIKoZIzj0EAwIw
    FzEVMBMGA1UEAwwMc2hvcC5leGFtcGxlMCAXDTI2MTIyNTA2MTk0OVoYDzIxMjYx
    MjAxMDYxOTQ5WjAXMRUwEwYDVQQDDAxzaG9wLmV4YW1wbGUwWTATBgcqhkjOPQIB
    BggqhkjOPQMBBwNCAASdC7Da/mpjGxZYfY/MkmNQt+YSvmr2NHTfbvgPj//DM9Yh
    VKcs/J9am1fH774Ml0sEU9/vGZhQf9zlf8OofSnFo2wwajAdBgNVHQ4EFgQUhLTc
    O7A52hGhuVYxQJvXOns/nLAwHwYDVR0jBBgwFoAUhLTcO7A52hGhuVYxQJvXOns/
    nLAwDwYDVR0TAQH/BAUwAwEB/zAXBgNVHREEEDAOggxzaG9wLmV4YW1wbGUwCgYI
    KoZIzj0EAwIDSAAwRQIhALXG4j+3h3izOw6YmOMj7Ng7T58ify0c22kDX2JtvczK
    AiB9i7TOOFwFbScQOsaL7tJSRi9IYsVvqFGnI7hMTRAf1A==
    -----END CERTIFICATE-----
  tls.key: |
    A published practice key. Never use it outside this chapter.
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgEAM9eCnhn8/6ADQN
    Rl5Orr+Jt7Zqgm4K+itp5CXtLdGhRANCAASdC7Da/mpjGxZYfY/MkmNQt+YSvmr2
    NHTfbvgPj//DM9YhVKcs/J9am1fH774Ml0sEU9/vGZhQf9zlf8OofSnF
    -----END PRIVATE KEY-----
run:
  - kubectl run site --image=nginx:1.27 --port=80 --expose
  - kubectl create secret tls site --cert tls.crt --key tls.key
  - kubectl create ingress site --rule='shop.example/*=site:80,tls=${SECRET}'
  - wait: 15s
  - kubectl exec site -- sh -c "echo '$(cat tls.crt)' > /tmp/tls.crt"
  - as: trusting
    command: >-
      kubectl exec site -- curl -sSI -k https://shop.example
      --resolve shop.example:443:{{ services.filter(s, named(s, 'orrery-gateway', 'gateway'))[0].status.loadBalancer.ingress[0].ip }}
  - as: checking
    command: >-
      ${MAY}kubectl exec site -- curl -sSI --cacert /tmp/tls.crt https://shop.example
      --resolve shop.example:443:{{ services.filter(s, named(s, 'orrery-gateway', 'gateway'))[0].status.loadBalancer.ingress[0].ip }}
draw:
  - text: { of: trusting, label: "curl -k, which trusts anyone", keep: ["HTTP/"] }
  - text: { of: checking, label: "curl --cacert, which checks", keep: ["${SHOWN}"] }
outcomes:
  - for: { SECRET: site }
    claim: trusting.output.contains('200 OK') && checking.output.contains('200 OK')
    say: "**The proxy presents your certificate,** and it is valid for this host name."
  - for: { SECRET: stie }
    claim: trusting.output.contains('200 OK') && checking.output.contains('SSL certificate problem')
    say: "**`-k` hides the mistake.** The route works, but a client that checks the certificate gives up."
limit: Without the Secret, many real proxies present a placeholder certificate, and some refuse the connection.
