// Lists the Caddyfile directives that swarmlab models or can safely ignore, by the block in which they are
// allowed (their context). Any other directive marks all routes as unknown, because Caddy may not know it
// either, and would then exit.
//
// An entry is `NAME:COUNT`, with the number of arguments after the matcher, or `NAME` for any number. The
// block of a directive is validated only if its name is a context here: that of `tls` is, but not `header`.

import { formsIn } from '../directives.ts';

/** In the order in which Caddy runs them (caddy: caddyconfig/httpcaddyfile/directives.go). */
const handlers = `tracing map:2+ vars root:1 log_append log_skip:0 skip_log:0 log_name header request_body redir:1-2
  method:1 rewrite:1 uri:2+ try_files:1+ basicauth:0-2 basic_auth:0-2 forward_auth request_header:1-3 encode push
  intercept templates invoke:1 handle:0 handle_path:0 route:0 abort:0 error:0-2 respond:0-2 metrics:0 reverse_proxy
  php_fastcgi file_server:0-1 acme_server`;

const proxyOptions = `to:1+ header_up:1-3 header_down:1-3 lb_policy:1+ lb_retries:1 lb_try_duration:1 lb_try_interval:1
  health_uri:1 health_path:1 health_port:1 health_interval:1 health_timeout:1 health_status:1 health_headers health_passes:1
  health_fails:1 fail_duration:1 max_fails:1 unhealthy_status:1+ unhealthy_latency:1 flush_interval:1 trusted_proxies:1+
  request_buffers:1 response_buffers:1 stream_timeout:1 stream_close_delay:1 transport:1 dynamic handle_response
  replace_status method:1 rewrite:1`;

const byContext: Readonly<Record<string, string>> = {
  global: `admin email:1 debug:0 log auto_https:1+ acme_ca:1 acme_ca_root:1 local_certs:0 skip_install_trust:0 servers
    default_sni:1 grace_period:1 shutdown_delay:1 key_type:1 persist_config:1 metrics storage on_demand_tls
    http_port:1 https_port:1 ocsp_stapling:1 acme_dns order`,
  servers: `trusted_proxies:1+ trusted_proxies_strict:0 client_ip_headers:1+ protocols:1+ timeouts metrics name:1
    max_header_size:1 strict_sni_host:0-1 log_credentials:0 enable_full_duplex:0`,
  site: `${handlers} tls:0-2 log:0-1 handle_errors bind:1+`,
  handle: handlers,
  handle_path: handlers,
  handle_errors: handlers,
  route: handlers,
  reverse_proxy: proxyOptions,
  php_fastcgi: `${proxyOptions} root:1 split:1+ env:2 index:1 try_files:1+ resolve_root_symlink:0 dial_timeout:1
    read_timeout:1 write_timeout:1 capture_stderr:0`,
  transport: `dial_timeout:1 read_timeout:1 write_timeout:1 response_header_timeout:1 keepalive:1 keepalive_idle_conns:1
    keepalive_idle_conns_per_host:1 max_conns_per_host:1 read_buffer:1 write_buffer:1 versions:1+ compression:1 tls:0
    tls_insecure_skip_verify:0 tls_server_name:1`,
  file_server: 'root:1 hide:1+ index:1+ browse precompressed disable_canonical_uris:0 status:1',
  tls: 'protocols:1-2 ciphers:1+ curves:1+ alpn:1+ ca:1 ca_root:1 key_type:1 on_demand:0 issuer resolvers:1+ dns propagation_timeout:1 propagation_delay:1',
  log: 'output:1+ format:1+ level:1 hostnames:1+ include:1+ exclude:1+ no_hostname:0 sampling',
  request_body: 'max_size:1',
  respond: 'body:1 close:0',
};

export const countsByContext: ReadonlyMap<string, ReadonlyMap<string, string>> = new Map(
  Object.entries(byContext).map(([context, table]) => [context, new Map(formsIn(table))]),
);

export const handlerOrder = formsIn(handlers).map(([name]) => name);

/** Directives that call another server, or choose an upstream in a way that is not modelled. */
export const unmodelled =
  /^(?:forward_auth|invoke|intercept|method|acme_server|dynamic|handle_response|replace_status)$/;

/** Directives that change the path that later matchers see. */
export const rewriters = ['rewrite', 'uri', 'try_files'];

export const matcherNames =
  `path host method header header_regexp path_regexp protocol query remote_ip client_ip not file
  expression vars vars_regexp`.split(/\s+/);
