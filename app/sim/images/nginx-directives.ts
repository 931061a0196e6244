import type { Directive } from './nginx-config.ts';
import { hasOnlyKnownVariables } from './nginx-variables.ts';

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** Where a directive is obeyed, and with which arguments. */
type Rule = readonly [blocks: string, args: RegExp];

const WEB = 'http server location';
const ANY = /^/;
const ONE_WORD = /^[^ $]+$/;
const DURATION = /^[1-9]\d*(ms|s|m|h)?$/;

/** What is simulated. A directive that matches none of its rules is reported. */
const OBEYED: Readonly<Record<string, readonly Rule[]>> = {
  access_log: [[WEB, /^(?!syslog:)[^ $]+( main)?$/]],
  add_header: [[WEB, ANY]],
  alias: [['location', ONE_WORD]],
  autoindex: [[WEB, ANY]],
  daemon: [['main', ANY]],
  default_type: [[WEB, ONE_WORD]],
  error_log: [[`main ${WEB}`, /^(?!syslog:)[^ $]+( notice)?$/]],
  error_page: [[WEB, /^([45]\d\d )+\/[^ $]*$/]],
  events: [['main', ANY]],
  http: [['main', ANY]],
  index: [[WEB, /^[^$]+$/]],
  keepalive: [['upstream', /^\d+$/]],
  keepalive_requests: [['upstream', /^\d+$/]],
  keepalive_timeout: [[`upstream ${WEB}`, DURATION]],
  listen: [['server', /^\S+( (ssl|default|default_server|ipv6only=\w+))*$/]],
  location: [['server', /^[^@]/]],
  log_format: [
    [
      'http',
      /^main \$remote_addr - \$remote_user \[\$time_local] "\$request" +\$status \$body_bytes_sent "\$http_referer" +"\$http_user_agent" "\$http_x_forwarded_for"$/,
    ],
  ],
  pid: [['main', ONE_WORD]],
  proxy_connect_timeout: [[WEB, DURATION]],
  proxy_http_version: [[WEB, ANY]],
  proxy_pass: [['location', /^http:\/\/(?!unix:)[^$]+$/]],
  proxy_read_timeout: [[WEB, DURATION]],
  proxy_set_header: [[WEB, /^connection (|close|keep-alive)$/i]],
  return: [['server location', /^(?!444)/]],
  root: [[WEB, ONE_WORD]],
  server: [
    ['http', ANY],
    ['upstream', /^(?!unix:)\S+$/],
  ],
  server_name: [['server', ANY]],
  ssl_protocols: [['http server', ANY]],
  stub_status: [['location', ANY]],
  try_files: [['server location', / [=/][^ $]*$/]],
  upstream: [['http', ANY]],
  user: [['main', ANY]],
  worker_processes: [['main', /^(auto|[1-9]\d?)$/]],
};

/** They may hold variables, of which only some are simulated. */
const EXPANDED = ['add_header', 'return', 'try_files'];

/** Folders that are made at the start, and tuning that a real nginx shows in no response either. */
const HARMLESS = words(`
include multi_accept proxy_buffer_size proxy_buffering proxy_buffers sendfile server_names_hash_bucket_size tcp_nodelay
tcp_nopush types_hash_max_size use worker_connections worker_rlimit_nofile client_body_temp_path proxy_temp_path
fastcgi_temp_path uwsgi_temp_path scgi_temp_path`);

/** The other real directives. Any further name is the user's mistake, and gets nginx's own error. */
const IGNORED = words(`
absolute_redirect accept_mutex add_trailer aio allow auth_basic auth_basic_user_file auth_request
auth_request_set autoindex_exact_size autoindex_format autoindex_localtime break charset chunked_transfer_encoding
client_body_buffer_size client_body_timeout client_header_buffer_size client_header_timeout
client_max_body_size deny directio disable_symlinks empty_gif env etag expires geo gunzip gzip http2 http3 if
if_modified_since ignore_invalid_headers internal large_client_header_buffers limit_except load_module
log_not_found map map_hash_bucket_size master_process merge_slashes mirror pcre_jit port_in_redirect proxy_bind
proxy_busy_buffers_size proxy_hide_header proxy_ignore_headers proxy_intercept_errors
proxy_max_temp_file_size proxy_method proxy_no_cache proxy_pass_header proxy_pass_request_body proxy_pass_request_headers
proxy_protocol proxy_redirect proxy_request_buffering proxy_send_timeout proxy_set_body
proxy_timeout real_ip_header real_ip_recursive reset_timedout_connection resolver
resolver_timeout rewrite rewrite_log satisfy send_timeout server_name_in_redirect server_tokens set set_real_ip_from slice
split_clients ssi stream types underscores_in_headers valid_referers worker_cpu_affinity worker_shutdown_timeout
accept_mutex_delay addition_types add_after_body add_before_body aio_write auth_delay charset_map charset_types
client_body_in_file_only client_body_in_single_buffer connection_pool_size debug_connection debug_points early_hints flv
keepalive_disable keepalive_time lingering_close lingering_time lingering_timeout lock_file log_subrequest mail
map_hash_max_size max_ranges mirror_request_body mp4 msie_padding msie_refresh open_log_file_cache output_buffers
override_charset postpone_output proxy_force_ranges proxy_headers_hash_bucket_size proxy_headers_hash_max_size
proxy_ignore_client_abort proxy_limit_rate proxy_socket_keepalive proxy_store proxy_temp_file_write_size random_index
read_ahead recursive_error_pages request_pool_size secure_link secure_link_md5 sendfile_max_chunk server_names_hash_max_size
source_charset subrequest_output_buffer_size thread_pool timer_resolution types_hash_bucket_size
uninitialized_variable_warn userid variables_hash_bucket_size variables_hash_max_size worker_aio_requests worker_priority
working_directory`);
const IGNORED_MODULES =
  /^((dav|fastcgi|grpc|gzip|http2|js|memcached|scgi|ssl|uwsgi)_|limit_(conn|rate|req)|open_file_cache|proxy_(cache|cookie|next_upstream|ssl)|sub_filter)/;

export const isRealDirective = (name: string): boolean =>
  Object.hasOwn(OBEYED, name) || HARMLESS.has(name) || IGNORED.has(name) || IGNORED_MODULES.test(name);

function isObeyed({ name, args }: Directive, block: string): boolean {
  const text = args.join(' ');
  if (EXPANDED.includes(name) && !hasOnlyKnownVariables(text)) return false;
  return OBEYED[name]!.some(([blocks, pattern]) => blocks.split(' ').includes(block) && pattern.test(text));
}

/** The directives that are not simulated as they are written, and how to name each: one that is partly simulated, in full. */
export function ignoredDirectives(directives: readonly Directive[], block = 'main'): [string, Directive][] {
  return directives.flatMap((directive): [string, Directive][] => {
    const { name, args } = directive;
    if (HARMLESS.has(name)) return [];
    if (!Object.hasOwn(OBEYED, name)) return [[name, directive]];
    if (isObeyed(directive, block)) return ignoredDirectives(directive.block ?? [], name);
    // A header's value may be a secret, and a log's format is long.
    const shown = /_header$|^log_format$/.test(name) ? args.slice(0, 1) : args;
    return [[[name, ...shown].join(' '), directive]];
  });
}

/** Of the command line. `-c`, `-g` and `-s` take a value. */
export const ignoredOptions = (argv: readonly string[]): string[] =>
  argv.filter((word, index) => /^-(?![cgstTvV]$)/.test(word) && !/^-[cgs]$/.test(argv[index - 1] ?? ''));
