// Cloud SQL's list of database flags. It has more of each engine's settings than Google does, so that a rehearsal
// warns of no flag that Google has.
import type { JsonObject } from '../../../json.ts';

const words = (text: string) => text.trim().split(/\s+/);
const below = (prefix: string, text: string) => words(text).map((word) => prefix + word);

const POSTGRES = [
  ...words(`
    array_nulls authentication_timeout autovacuum autovacuum_analyze_scale_factor autovacuum_analyze_threshold
    autovacuum_freeze_max_age autovacuum_max_workers autovacuum_multixact_freeze_max_age autovacuum_naptime
    autovacuum_vacuum_cost_delay autovacuum_vacuum_cost_limit autovacuum_vacuum_insert_scale_factor
    autovacuum_vacuum_insert_threshold autovacuum_vacuum_scale_factor autovacuum_vacuum_threshold autovacuum_work_mem
    backend_flush_after backslash_quote bgwriter_delay bgwriter_lru_maxpages bgwriter_lru_multiplier bytea_output
    check_function_bodies checkpoint_completion_target checkpoint_flush_after checkpoint_timeout checkpoint_warning
    client_connection_check_interval client_encoding client_min_messages commit_delay commit_siblings compute_query_id
    constraint_exclusion cpu_index_tuple_cost cpu_operator_cost cpu_tuple_cost cursor_tuple_fraction datestyle
    deadlock_timeout debug_pretty_print debug_print_parse debug_print_plan debug_print_rewritten
    default_statistics_target default_table_access_method default_tablespace default_text_search_config
    default_toast_compression default_transaction_deferrable default_transaction_isolation
    default_transaction_read_only effective_cache_size effective_io_concurrency enable_async_append enable_bitmapscan
    enable_gathermerge enable_group_by_reordering enable_hashagg enable_hashjoin enable_incremental_sort
    enable_indexonlyscan enable_indexscan enable_material enable_memoize enable_mergejoin enable_nestloop
    enable_parallel_append enable_parallel_hash enable_partition_pruning enable_partitionwise_aggregate
    enable_partitionwise_join enable_presorted_aggregate enable_seqscan enable_sort enable_tidscan
    escape_string_warning exit_on_error extra_float_digits force_parallel_mode from_collapse_limit fsync
    full_page_writes geqo geqo_effort geqo_generations geqo_pool_size geqo_seed geqo_selection_bias geqo_threshold
    gin_fuzzy_search_limit gin_pending_list_limit hash_mem_multiplier hot_standby hot_standby_feedback huge_page_size
    huge_pages idle_in_transaction_session_timeout idle_session_timeout intervalstyle io_combine_limit jit
    jit_above_cost jit_inline_above_cost jit_optimize_above_cost join_collapse_limit lo_compat_privileges lock_timeout
    log_autovacuum_min_duration log_checkpoints log_connections log_disconnections log_duration log_error_verbosity
    log_executor_stats log_hostname log_line_prefix log_lock_waits log_min_duration_sample log_min_duration_statement
    log_min_error_statement log_min_messages log_parameter_max_length log_parameter_max_length_on_error
    log_parser_stats log_planner_stats log_recovery_conflict_waits log_replication_commands
    log_startup_progress_interval log_statement log_statement_sample_rate log_statement_stats log_temp_files
    log_timezone log_transaction_sample_rate logical_decoding_work_mem maintenance_io_concurrency maintenance_work_mem
    max_connections max_files_per_process max_locks_per_transaction max_logical_replication_workers
    max_parallel_apply_workers_per_subscription max_parallel_maintenance_workers max_parallel_workers
    max_parallel_workers_per_gather max_pred_locks_per_page max_pred_locks_per_relation max_pred_locks_per_transaction
    max_prepared_transactions max_replication_slots max_slot_wal_keep_size max_stack_depth max_standby_archive_delay
    max_standby_streaming_delay max_sync_workers_per_subscription max_wal_senders max_wal_size max_worker_processes
    min_dynamic_shared_memory min_parallel_index_scan_size min_parallel_table_scan_size min_wal_size
    old_snapshot_threshold parallel_leader_participation parallel_setup_cost parallel_tuple_cost password_encryption
    plan_cache_mode quote_all_identifiers random_page_cost recovery_min_apply_delay recursive_worktable_factor
    reserved_connections row_security search_path seq_page_cost session_replication_role shared_buffers
    ssl_max_protocol_version ssl_min_protocol_version standard_conforming_strings statement_timeout
    stats_fetch_consistency superuser_reserved_connections sync_replication_slots synchronize_seqscans
    synchronized_standby_slots synchronous_commit synchronous_standby_names tcp_keepalives_count tcp_keepalives_idle
    tcp_keepalives_interval temp_buffers temp_file_limit temp_tablespaces timezone timezone_abbreviations trace_notify
    trace_recovery_messages trace_sort track_activities track_activity_query_size track_commit_timestamp track_counts
    track_functions track_io_timing track_wal_io_timing transaction_timeout vacuum_buffer_usage_limit vacuum_cost_delay
    vacuum_cost_limit vacuum_cost_page_dirty vacuum_cost_page_hit vacuum_cost_page_miss vacuum_defer_cleanup_age
    vacuum_failsafe_age vacuum_freeze_min_age vacuum_freeze_table_age vacuum_multixact_failsafe_age
    vacuum_multixact_freeze_min_age vacuum_multixact_freeze_table_age wal_buffers wal_compression
    wal_decode_buffer_size wal_init_zero wal_keep_size wal_level wal_log_hints wal_receiver_create_temp_slot
    wal_receiver_status_interval wal_receiver_timeout wal_recycle wal_retrieve_retry_interval wal_sender_timeout
    wal_skip_threshold wal_sync_method wal_writer_delay wal_writer_flush_after work_mem xmlbinary xmloption`),
  ...below(
    'cloudsql.',
    `allow_passwordless_local_connections enable_anon enable_auto_explain enable_google_ml_integration
    enable_index_advisor enable_maintenance_mode enable_pg_bigm enable_pg_cron enable_pg_hint_plan enable_pg_squeeze
    enable_pg_wait_sampling enable_pgaudit enable_pglogical iam_authentication logical_decoding pg_authid_select_role
    pg_shadow_select_role pgaudit_mask_literals`,
  ),
  ...below('anon.', 'algorithm maskschema restrict_to_trusted_schemas salt sourceshema'),
  ...below(
    'auto_explain.',
    `log_analyze log_buffers log_format log_level log_min_duration log_nested_statements log_settings log_timing
    log_triggers log_verbose log_wal sample_rate`,
  ),
  ...below('cron.', 'database_name log_min_messages log_run log_statement max_running_jobs timezone'),
  'google_ml_integration.enable_model_support',
  ...below('pg_bigm.', 'enable_recheck gin_key_limit similarity_limit'),
  ...below('pg_hint_plan.', 'debug_print enable_hint enable_hint_table message_level parse_messages'),
  ...below('pg_stat_statements.', 'max save track track_planning track_utility'),
  ...below('pg_wait_sampling.', 'history_period history_size profile_period profile_pid profile_queries'),
  ...below(
    'pgaudit.',
    'log log_catalog log_client log_level log_parameter log_relation log_rows log_statement log_statement_once role',
  ),
  ...below(
    'pglogical.',
    'batch_inserts conflict_log_level conflict_resolution extra_connection_options synchronous_commit use_spi',
  ),
];

const MYSQL = [
  ...words(`
    activate_all_roles_on_login auto_increment_increment auto_increment_offset autocommit automatic_sp_privileges
    back_log bulk_insert_buffer_size character_set_client character_set_connection character_set_results
    character_set_server check_proxy_users collation_connection collation_server connect_timeout
    cte_max_recursion_depth default_authentication_plugin default_collation_for_utf8mb4 default_password_lifetime
    default_time_zone default_tmp_storage_engine default_week_format delay_key_write disconnect_on_expired_password
    div_precision_increment end_markers_in_json eq_range_index_dive_limit event_scheduler expire_logs_days
    explicit_defaults_for_timestamp flush_time foreign_key_checks ft_max_word_len ft_min_word_len
    ft_query_expansion_limit ft_stopword_file general_log generated_random_password_length group_concat_max_len
    gtid_executed_compression_period histogram_generation_max_mem_size information_schema_stats_expiry init_connect
    interactive_timeout internal_tmp_disk_storage_engine internal_tmp_mem_storage_engine join_buffer_size
    key_buffer_size lc_time_names local_infile lock_wait_timeout long_query_time lower_case_table_names
    mandatory_roles myisam_sort_buffer_size mysql_native_password_proxy_users net_buffer_length net_read_timeout
    net_retry_count net_write_timeout ngram_token_size open_files_limit parser_max_mem_size partial_revokes
    password_history password_require_current password_reuse_interval performance_schema query_cache_limit
    query_cache_size query_cache_type range_optimizer_max_mem_size read_buffer_size read_only read_rnd_buffer_size
    schema_definition_cache show_compatibility_56 skip_character_set_client_handshake skip_show_database
    slow_query_log sort_buffer_size sql_generate_invisible_primary_key sql_mode sql_require_primary_key
    sql_select_limit stored_program_cache sync_binlog sysdate_is_now table_definition_cache table_open_cache
    table_open_cache_instances temptable_max_mmap temptable_max_ram thread_cache_size thread_stack tls_version
    tmp_table_size transaction_isolation transaction_write_set_extraction unique_checks wait_timeout`),
  ...below(
    'binlog_',
    `cache_size expire_logs_seconds format group_commit_sync_delay group_commit_sync_no_delay_count order_commits
    row_image row_metadata row_value_options rows_query_log_events stmt_cache_size transaction_compression
    transaction_dependency_history_size transaction_dependency_tracking`,
  ),
  ...below(
    'cloudsql_',
    `iam_authentication mysql_audit mysql_audit_data_masking_cmds mysql_audit_data_masking_regex
    mysql_audit_event_split_max_size mysql_audit_log_write_period mysql_audit_max_query_length vector
    vector_max_mem_size`,
  ),
  ...below(
    'innodb_',
    `adaptive_flushing adaptive_hash_index autoextend_increment autoinc_lock_mode buffer_pool_chunk_size
    buffer_pool_dump_at_shutdown buffer_pool_dump_pct buffer_pool_instances buffer_pool_load_at_startup
    buffer_pool_size change_buffering cloudsql_optimized_write ddl_buffer_size ddl_threads deadlock_detect doublewrite
    file_per_table fill_factor flush_log_at_timeout flush_log_at_trx_commit flush_neighbors ft_cache_size
    ft_enable_stopword ft_max_token_size ft_min_token_size ft_result_cache_limit ft_server_stopword_table
    ft_total_cache_size io_capacity io_capacity_max large_prefix lock_wait_timeout log_buffer_size log_file_size
    lru_scan_depth max_dirty_pages_pct max_purge_lag max_undo_log_size monitor_disable monitor_enable old_blocks_pct
    old_blocks_time online_alter_log_max_size open_files page_cleaners parallel_read_threads print_all_deadlocks
    purge_threads read_io_threads redo_log_capacity rollback_on_timeout sort_buffer_size stats_auto_recalc
    stats_on_metadata stats_persistent stats_persistent_sample_pages strict_mode thread_concurrency write_io_threads`,
  ),
  ...below(
    'log_',
    `bin_trust_function_creators error_verbosity output queries_not_using_indexes slow_admin_statements slow_extra
    throttle_queries_not_using_indexes timestamps`,
  ),
  ...below(
    'max_',
    `allowed_packet binlog_cache_size binlog_size connect_errors connections digest_length execution_time
    heap_table_size join_size length_for_sort_data prepared_stmt_count sort_length sp_recursion_depth
    user_connections`,
  ),
  ...below('optimizer_', 'prune_level search_depth switch trace trace_features trace_max_mem_size'),
  ...below('performance_schema_', 'digests_size max_digest_length max_sql_text_length max_table_instances'),
  ...['replica_', 'slave_'].flatMap((prefix) =>
    below(
      prefix,
      `compressed_protocol net_timeout parallel_type parallel_workers pending_jobs_size_max preserve_commit_order
      skip_errors transaction_retries type_conversions`,
    ),
  ),
  ...below('replicate_', 'do_db do_table ignore_db ignore_table wild_do_table wild_ignore_table'),
];

const SQL_SERVER = [
  ...words('1204 1222 1224 2528 3205 3226 3625 4199 4616 7806 13702'),
  ...`access check cache bucket count, access check cache quota, affinity mask, agent xps, automatic soft-numa disabled,
    cloud sql xe bucket name, cloud sql xe file retention (mins), cloud sql xe output total disk size (mb),
    cloud sql xe upload interval (mins), cloudsql enable linked servers, contained database authentication,
    cost threshold for parallelism, cross db ownership chaining, cursor threshold, default full-text language,
    default language, default trace enabled, disallow results from triggers, external scripts enabled, fill factor (%),
    index create memory (kb), locks, max degree of parallelism, max server memory (mb), max text repl size (b),
    max worker threads, nested triggers, optimize for ad hoc workloads, ph timeout (s), query governor cost limit,
    query wait (s), recovery interval (min), remote access, remote login timeout (s), remote query timeout (s),
    transform noise words, two digit year cutoff, user connections, user options`.split(/,\s+/),
];

const ENGINES = [
  { flags: POSTGRES, versions: below('POSTGRES_', '9_6 10 11 12 13 14 15 16 17 18') },
  { flags: MYSQL, versions: below('MYSQL_', '5_6 5_7 8_0 8_4') },
  { flags: SQL_SERVER, versions: below('SQLSERVER_', '2017_STANDARD 2019_STANDARD 2022_STANDARD') },
];

export function listFlags(): JsonObject {
  const items = ENGINES.flatMap(({ flags, versions }) => flags.map((name) => ({ name, appliesTo: versions })));
  return { kind: 'sql#flagsList', items };
}

/** Whether only other engines have the flag. */
export function isOtherEnginesFlag(name: string, version: string): boolean {
  const having = ENGINES.filter(({ flags }) => flags.includes(name));
  const engineOf = (one = '') => one.split('_')[0];
  return having.length > 0 && !having.some(({ versions }) => engineOf(versions[0]) === engineOf(version));
}
