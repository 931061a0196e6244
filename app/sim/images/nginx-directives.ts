import type { Directive } from './nginx-config.ts';
import { setsConnectionHeader } from './nginx-upstream.ts';

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** Simulated, or tuning that no response shows. */
const ACCEPTED = words(`
add_header alias autoindex daemon default_type events http include index listen location proxy_pass return root server
server_name ssl_protocols stub_status try_files upstream user pid error_log keepalive keepalive_requests keepalive_timeout multi_accept
proxy_buffer_size proxy_buffering proxy_buffers proxy_http_version sendfile server_names_hash_bucket_size tcp_nodelay
tcp_nopush types_hash_max_size use worker_connections worker_processes worker_rlimit_nofile access_log client_body_temp_path
proxy_temp_path fastcgi_temp_path uwsgi_temp_path scgi_temp_path`);

/** Real directives that have no effect here. */
const IGNORED = words(`
absolute_redirect accept_mutex add_trailer aio allow auth_basic auth_basic_user_file auth_request
auth_request_set autoindex_exact_size autoindex_format autoindex_localtime break charset chunked_transfer_encoding
client_body_buffer_size client_body_timeout client_header_buffer_size client_header_timeout
client_max_body_size deny directio disable_symlinks empty_gif env error_page etag expires geo gunzip gzip http2 http3 if
if_modified_since ignore_invalid_headers internal large_client_header_buffers limit_except load_module log_format
log_not_found map map_hash_bucket_size master_process merge_slashes mirror pcre_jit port_in_redirect proxy_bind
proxy_busy_buffers_size proxy_connect_timeout proxy_hide_header proxy_ignore_headers proxy_intercept_errors
proxy_max_temp_file_size proxy_method proxy_no_cache proxy_pass_header proxy_pass_request_body proxy_pass_request_headers
proxy_protocol proxy_read_timeout proxy_redirect proxy_request_buffering proxy_send_timeout proxy_set_body
proxy_set_header proxy_timeout real_ip_header real_ip_recursive reset_timedout_connection resolver
resolver_timeout rewrite rewrite_log satisfy send_timeout server_name_in_redirect server_tokens set set_real_ip_from slice
split_clients ssi stream types underscores_in_headers valid_referers worker_cpu_affinity worker_shutdown_timeout`);
const IGNORED_MODULES =
  /^((dav|fastcgi|grpc|gzip|http2|js|memcached|scgi|ssl|uwsgi)_|limit_(conn|rate|req)|open_file_cache|proxy_(cache|cookie|next_upstream|ssl)|sub_filter)/;

/** What the image's own configuration says needs no warning. */
const STOCK = /^(log_format main |error_page 500 502 503 504 \/50x.html$)/;

const isIgnored = (name: string): boolean => IGNORED.has(name) || IGNORED_MODULES.test(name);

export const isRealDirective = (name: string): boolean => ACCEPTED.has(name) || isIgnored(name);

export function ignoredDirectives(directives: readonly Directive[]): Directive[] {
  return directives.flatMap((directive) => {
    const { name, args, block = [] } = directive;
    if (ACCEPTED.has(name)) return ignoredDirectives(block);
    return setsConnectionHeader(directive) || STOCK.test([name, ...args].join(' ')) ? [] : [directive];
  });
}
