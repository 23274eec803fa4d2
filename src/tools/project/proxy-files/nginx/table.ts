// Lists the nginx directives that swarmlab models or can safely ignore, by context. Any other directive marks
// all routes as unknown, because nginx may not know it either, and would then exit.
//
// An entry is `NAME:FORM`. The form is the number of arguments, or the type of the only argument. After it,
// `*` marks a directive that may be repeated, `{}` a directive with a block, and `?` a directive whose effect
// is not modelled, which marks the routes of its block as unknown.

import { formsIn } from '../directives.ts';

const upstreamOptions = (prefix: string): string =>
  `buffer_size:size buffers:2 busy_buffers_size:size buffering:flag request_buffering:flag connect_timeout:time
  read_timeout:time send_timeout:time intercept_errors:flag hide_header:1* pass_header:1* ignore_headers:1+*
  ignore_client_abort:flag max_temp_file_size:size temp_file_write_size:size temp_path:1-4 next_upstream:1+*
  next_upstream_tries:number next_upstream_timeout:time socket_keepalive:flag cache:1 cache_key:1 cache_valid:1+*
  cache_bypass:1+* no_cache:1+* cache_use_stale:1+* cache_lock:flag cache_revalidate:flag cache_min_uses:number
  cache_background_update:flag cache_methods:1+* pass_request_headers:flag pass_request_body:flag`.replace(
    /\S+/g,
    `${prefix}_$&`,
  );

const byContexts: Readonly<Record<string, string>> = {
  main: `events:0{} http:0{} user:1-2 worker_processes:1 worker_rlimit_nofile:number worker_cpu_affinity:1+ pid:1
    worker_shutdown_timeout:time worker_priority:1 pcre_jit:flag env:1*`,
  events: 'worker_connections:number multi_accept:flag accept_mutex:flag use:1',
  'main http server location': 'error_log:1+*',
  http: `server:0{}* upstream:1{}* map:2{}* geo:1-2{}* log_format:2+* limit_req_zone:3* limit_conn_zone:2*
    proxy_cache_path:2+* fastcgi_cache_path:2+* uwsgi_cache_path:2+* server_names_hash_bucket_size:number
    server_names_hash_max_size:number map_hash_bucket_size:number map_hash_max_size:number
    variables_hash_bucket_size:number variables_hash_max_size:number`,
  upstream: `server:1+* keepalive:number keepalive_timeout:time keepalive_requests:number keepalive_time:time zone:1-2*
    least_conn:0* ip_hash:0* hash:1-2* random:0-2* resolver:1+ resolver_timeout:time`,
  'http server': `ssl_certificate:1* ssl_certificate_key:1* ssl_trusted_certificate:1 ssl_dhparam:1 ssl_password_file:1 ssl_ciphers:1
    ssl_protocols:1+* ssl_prefer_server_ciphers:flag ssl_session_cache:1-2* ssl_session_timeout:time ssl_ecdh_curve:1
    ssl_session_tickets:flag ssl_stapling:flag ssl_stapling_verify:flag ssl_buffer_size:size ssl_early_data:flag
    ssl_client_certificate:1 ssl_verify_depth:number ssl_verify_client:1? ssl_reject_handshake:flag? http2:flag http3:flag
    client_header_timeout:time client_header_buffer_size:size large_client_header_buffers:2 merge_slashes:flag
    underscores_in_headers:flag ignore_invalid_headers:flag`,
  server: 'listen:1+* server_name:1+*',
  'server location': 'location:1-2{}* if:1+{}* try_files:2+',
  'server location if': 'return:1-2* rewrite:2-3* set:2* break:0*? stub_status:0-1*',
  location: 'alias:1 internal:0 limit_except:1+{}? uwsgi_pass:1 scgi_pass:1 grpc_pass:1 fastcgi_pass:1',
  'location if': 'proxy_pass:1',
  'http server location if': `root:1 add_header:2-3* expires:1-2 access_log:1+* error_page:2+* gzip:flag charset:1
    sendfile:flag limit_rate:1`,
  'http server location limit_except': 'allow:1* deny:1* auth_basic:1 auth_basic_user_file:1',
  'http server location': `index:1+* autoindex:flag autoindex_exact_size:flag autoindex_localtime:flag types:0{}*
    default_type:1 types_hash_max_size:number types_hash_bucket_size:number tcp_nopush:flag tcp_nodelay:flag
    keepalive_timeout:1-2 keepalive_requests:number keepalive_time:time send_timeout:time server_tokens:1 etag:flag if_modified_since:1
    log_not_found:flag client_max_body_size:size client_body_buffer_size:size client_body_timeout:time
    client_body_temp_path:1-4 reset_timedout_connection:flag chunked_transfer_encoding:flag sendfile_max_chunk:size
    absolute_redirect:flag port_in_redirect:flag server_name_in_redirect:flag charset_types:1+* satisfy:1
    open_file_cache:1-2 open_file_cache_valid:time open_file_cache_min_uses:number open_file_cache_errors:flag
    gzip_types:1+* gzip_vary:flag gzip_proxied:1+* gzip_comp_level:number gzip_min_length:size gzip_buffers:2
    gzip_disable:1+* gzip_http_version:1 gzip_static:1 gunzip:flag sub_filter:2* sub_filter_once:flag sub_filter_types:1+*
    set_real_ip_from:1* real_ip_header:1 real_ip_recursive:flag resolver:1+ resolver_timeout:time
    limit_req:1-3* limit_req_status:number limit_req_log_level:1 limit_conn:2* limit_conn_status:number
    auth_request:1? auth_request_set:2*
    proxy_set_header:2* proxy_http_version:1 proxy_redirect:1-2* proxy_cookie_path:1-2* proxy_cookie_domain:1-2*
    proxy_cookie_flags:1-4* proxy_headers_hash_max_size:number proxy_headers_hash_bucket_size:number
    proxy_ssl_server_name:flag proxy_ssl_name:1 proxy_ssl_verify:flag proxy_ssl_session_reuse:flag proxy_ssl_protocols:1+*
    fastcgi_param:2-3* fastcgi_index:1 fastcgi_split_path_info:1 fastcgi_keep_conn:flag uwsgi_param:2-3* scgi_param:2-3*
    grpc_set_header:2* grpc_connect_timeout:time grpc_read_timeout:time grpc_send_timeout:time
    ${['proxy', 'fastcgi', 'uwsgi', 'scgi'].map(upstreamOptions).join(' ')}`,
};

export interface Form {
  /** A count such as `1-2`, or a type such as `flag`. */
  readonly args: string;
  readonly hasBlock: boolean;
  readonly mayRepeat: boolean;
  readonly isModelled: boolean;
}

/** By name, and then by context. */
export const directiveForms = new Map<string, Map<string, Form>>();
for (const [contexts, table] of Object.entries(byContexts)) {
  for (const [name, text] of formsIn(table)) {
    const form = {
      args: text.replace(/[{}*?]/g, ''),
      hasBlock: text.includes('{'),
      mayRepeat: text.includes('*'),
      isModelled: !text.includes('?'),
    };
    const forms = directiveForms.get(name) ?? new Map<string, Form>();
    for (const context of contexts.split(' ')) forms.set(context, form);
    directiveForms.set(name, forms);
  }
}

export const valuesByType: Readonly<Record<string, RegExp>> = {
  flag: /^(?:on|off)$/i,
  number: /^\d+$/,
  size: /^\d+[kmg]?$/i,
  time: /^(?:\d+(?:ms|[smhdwMy])? ?)+$/,
};

/** The variables that nginx defines itself. */
export const builtInVariable = new RegExp(
  `^(?:\\d|(?:http|sent_http|upstream_http|upstream_cookie|cookie|arg)_\\w+|${`args binary_remote_addr body_bytes_sent
  bytes_sent connection connection_requests content_length content_type document_root document_uri fastcgi_path_info
  fastcgi_script_name gzip_ratio host hostname https invalid_referer is_args msec nginx_version pid pipe
  proxy_add_x_forwarded_for proxy_host proxy_port proxy_protocol_addr query_string realip_remote_addr realpath_root
  remote_addr remote_port remote_user request request_body request_filename request_id request_length request_method
  request_time request_uri scheme server_addr server_name server_port server_protocol ssl_cipher ssl_early_data
  ssl_protocol ssl_server_name ssl_session_id ssl_client_s_dn ssl_client_verify status time_iso8601 time_local uri
  upstream_addr upstream_cache_status upstream_connect_time upstream_header_time upstream_response_length
  upstream_response_time upstream_status`.replace(/\s+/g, '|')})$`,
  'i',
);

export const passDirective = /^(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass$/;
