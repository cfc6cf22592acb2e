# What shows the claims of each paragraph of the study notes. NoteIndexTests checks this file against the notes and the tests.
#   tests           tests of this project that assert the paragraph's claims on a real Kafka
#   documented      claims that Kafka's jars cannot show: each with what it is about, and the primary source that it was checked against
#   nothing-to-run  why the paragraph makes no claim about Kafka's observable behaviour
# A differential scenario counts only for a condition that it waits for: the rest it merely compares with the practice cluster.

1.1/events-not-states:
  nothing-to-run: concept
1.1/log-that-stays:
  tests:
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
1.1/writers-and-readers:
  tests:
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - ClientClaimTests.A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner
1.1/right-tool:
  nothing-to-run: advice

1.2/caller-waits:
  nothing-to-run: design rationale
1.2/buffer-peaks:
  nothing-to-run: arithmetic
1.2/catch-up:
  tests:
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
1.2/worth-it:
  nothing-to-run: advice

1.3/read-again:
  tests:
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - CommandTests.Every_command_that_a_bank_calls_right_does_what_it_says
1.3/order-per-key:
  tests:
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
1.3/scale-by-sharing:
  tests:
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
    - ClientClaimTests.A_full_batch_leaves_before_linger_ms_and_batches_for_one_leader_share_a_request
    - ClientClaimTests.A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner
1.3/other-tools:
  tests:
    - ClientClaimTests.Two_members_of_a_share_group_read_one_partition
    - ReleaseClaimTests.Share_groups_are_on_from_release_4_2

1.4/follow-an-order:
  nothing-to-run: analogy
1.4/try-it:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - CommandTests.Every_command_that_a_bank_calls_right_does_what_it_says
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.The_console_consumer_is_a_new_group_at_each_start_and_skips_old_records_unless_told_otherwise
    - TopicClaimTests.A_producer_or_a_consumer_creates_a_missing_topic_with_the_defaults_even_after_it_was_deleted
1.4/read-the-console:
  tests:
    - NoteClaimTests.The_console_consumer_prints_offset_key_and_value_and_a_commit_overrides_from_beginning
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - TopicClaimTests.The_console_consumer_takes_the_deprecated_option_property_for_formatter_property
1.4/bookmark:
  tests:
    - NoteClaimTests.The_console_consumer_prints_offset_key_and_value_and_a_commit_overrides_from_beginning
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - TopicClaimTests.The_console_consumer_is_a_new_group_at_each_start_and_skips_old_records_unless_told_otherwise

1.5/fewer-links:
  nothing-to-run: arithmetic
1.5/new-reader:
  tests:
    - ClientClaimTests.A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner
1.5/shared-format:
  nothing-to-run: advice
1.5/still-your-job:
  tests:
    - ClientClaimTests.A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups

2.1/who-does-what:
  tests:
    - FailoverClaimTests.Without_a_controller_writes_and_reads_go_on_but_no_topic_is_created
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
2.1/topic-in-parts:
  tests:
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
2.1/groups-share:
  tests:
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
2.1/finding-the-leader:
  tests:
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ClientClaimTests.One_bootstrap_address_that_answers_is_enough
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
    - BrokerClaimTests.A_client_is_told_the_advertised_address_of_its_listener_and_fails_if_that_is_wrong
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says

2.2/cluster-metadata:
  tests:
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - ClientClaimTests.Commits_are_kept_in_the_offsets_topic_until_the_empty_group_is_deleted
2.2/majority:
  tests:
    - ClusterClaimTests.Controllers_vote_and_brokers_observe
    - ControllerLossScenarios.Controller_that_is_killed_is_followed_by_another
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - FailoverClaimTests.Without_a_controller_writes_and_reads_go_on_but_no_topic_is_created
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
    - QuorumClaimTests.Four_controllers_need_three
    - QuorumClaimTests.Of_five_split_controllers_only_three_that_are_in_step_decide_unless_the_others_have_another_list
2.2/why-kraft:
  documented:
    - claim: With ZooKeeper, a new controller first read all metadata (onControllerFailover).
      about: older releases
      source: https://github.com/apache/kafka/blob/3.7.1/core/src/main/scala/kafka/controller/KafkaController.scala
  tests:
    - ControllerLossScenarios.Controller_that_is_killed_is_followed_by_another
    - QuorumClaimTests.Standby_controllers_have_the_metadata_in_memory_before_one_of_them_takes_over
2.2/leaving-zookeeper:
  documented:
    - claim: KRaft first appeared in 2.8, for testing only.
      about: older releases
      source: https://github.com/apache/kafka/blob/2.8.0/config/kraft/README.md
    - claim: 3.9 is the last release that migrates from ZooKeeper to KRaft.
      about: older releases
      source: https://kafka.apache.org/43/operations/kraft/#zookeeper-to-kraft-migration
    - claim: Clients must be of 2.1 or later.
      about: older releases
      source: https://kafka.apache.org/40/getting-started/upgrade/
  tests:
    - MessageTests.What_a_question_quotes_of_a_tool_is_what_it_prints
    - NoteSettingTests.Every_setting_that_a_note_names_exists
    - ReleaseClaimTests.The_oldest_metadata_that_Kafka_supports_is_that_of_release_3_3
    - ReleaseClaimTests.A_node_does_not_start_with_the_settings_of_a_ZooKeeper_cluster
    - TopicClaimTests.A_broker_no_longer_offers_the_first_versions_of_the_fetch_request
    - ReleaseClaimTests.The_last_release_before_4_0_is_3_9

2.3/read-the-layout:
  tests:
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
2.3/follow-a-record:
  tests:
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ReplicationClaimTests.Acks_all_waits_for_the_whole_ISR_even_when_min_insync_replicas_have_the_record
    - ClusterClaimTests.A_consumer_is_sent_to_a_follower_only_if_it_names_that_followers_rack
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
2.3/one-server-down:
  tests:
    - ReplicationClaimTests.With_one_of_three_brokers_stopped_the_others_store_as_much_as_before_and_send_more
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.An_empty_server_with_the_old_id_copies_the_replicas_and_the_controller_gives_leadership_back
2.3/size-the-cluster:
  tests:
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
    - ReplicationClaimTests.Each_follower_gets_a_copy_over_the_internal_listener_and_two_failures_lose_only_the_acks_1_record

3.1/producer-job:
  tests:
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
3.1/record-content:
  tests:
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - MessageTests.What_a_question_quotes_of_a_tool_is_what_it_prints
3.1/first-settings:
  tests:
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - ClientClaimTests.Errors_of_the_producer_say_where_it_stopped_and_a_failed_record_has_offset_minus_1
3.1/async-send:
  tests:
    - ClientClaimTests.Send_returns_before_the_record_is_stored_and_flush_and_close_wait_for_it
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - NoteExampleTests.The_CSharp_examples_do_what_the_notes_say
    - NoteExampleTests.The_Python_examples_do_what_the_notes_say
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says
    - ClientClaimTests.The_CSharp_producer_loses_what_it_has_not_sent_unless_it_is_flushed
    - ClientClaimTests.The_Python_producer_loses_what_it_has_not_sent_unless_it_is_flushed_and_is_not_idempotent_by_default

3.2/topic-for-a-kind:
  tests:
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - TopicClaimTests.Max_message_bytes_is_a_limit_of_each_topic
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - TopicClaimTests.Compaction_keeps_the_newest_value_of_each_key_at_its_offset_and_refuses_records_without_a_key
3.2/topic-names:
  tests:
    - TopicClaimTests.A_name_has_up_to_249_Latin_letters_digits_dots_underscores_and_hyphens_and_its_case_matters
    - MessageTests.What_a_question_quotes_of_a_tool_is_what_it_prints
    - TopicClaimTests.No_request_tool_option_or_setting_renames_a_topic
3.2/create-and-inspect:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.A_producer_or_a_consumer_creates_a_missing_topic_with_the_defaults_even_after_it_was_deleted
    - ClientClaimTests.Errors_of_the_producer_say_where_it_stopped_and_a_failed_record_has_offset_minus_1
3.2/kept-for-a-while:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on

3.3/spread-the-load:
  tests:
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
3.3/read-in-parallel:
  tests:
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
3.3/order-within:
  tests:
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
    - ClientClaimTests.One_consumer_reads_each_partition_in_order_but_not_the_topic
3.3/how-many:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - MessageTests.What_a_question_quotes_of_a_tool_is_what_it_prints
    - TopicClaimTests.A_broker_keeps_a_file_open_for_each_partition
    - FailoverClaimTests.A_broker_that_stops_unannounced_leads_until_its_session_expires_and_then_each_of_its_partitions_gets_a_new_leader
    - ClientClaimTests.Records_that_make_one_batch_for_one_partition_make_ten_smaller_ones_for_ten

3.4/key-decides:
  tests:
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - NoteClaimTests.A_key_moves_from_partition_1_of_3_to_partition_2_of_4
3.4/without-a-key:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ClientClaimTests.Without_a_key_the_producer_stays_for_a_batch_size_and_reaches_every_partition
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
3.4/your-own-choice:
  tests:
    - ClientClaimTests.A_partition_number_overrides_the_partitioner_which_overrides_the_key
3.4/after-growing:
  tests:
    - NoteClaimTests.A_key_moves_from_partition_1_of_3_to_partition_2_of_4
    - ClientClaimTests.Stored_records_stay_where_they_are_when_a_topic_grows
3.4/a-good-key:
  tests:
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
    - ClientClaimTests.By_default_the_CSharp_producer_hashes_differently_from_Java_and_is_not_idempotent
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - NoteExampleTests.The_CSharp_examples_do_what_the_notes_say
    - NoteExampleTests.The_Python_examples_do_what_the_notes_say

3.5/how-sure:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says
    - ReplicationClaimTests.Acks_all_waits_for_the_whole_ISR_even_when_min_insync_replicas_have_the_record
    - ReplicationClaimTests.With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all
    - ReplicationClaimTests.Each_follower_gets_a_copy_over_the_internal_listener_and_two_failures_lose_only_the_acks_1_record
3.5/once-and-in-order:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - TopicClaimTests.A_batch_that_is_sent_again_is_stored_twice_unless_it_is_numbered_and_numbers_keep_the_order
    - FailoverClaimTests.With_min_insync_replicas_3_and_one_broker_down_the_producer_retries_until_its_delivery_timeout
    - ClientClaimTests.Acks_1_turns_idempotence_off_with_a_line_in_the_log
3.5/bigger-batches:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ClientClaimTests.A_full_batch_leaves_before_linger_ms_and_batches_for_one_leader_share_a_request
    - ClientClaimTests.Batches_stay_compressed_and_waiting_for_each_record_makes_batches_of_one_that_gain_nothing
    - ClientClaimTests.A_batch_of_100_GPS_readings_has_the_sizes_of_the_figure
3.5/full-buffer:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ClientClaimTests.The_caller_serializes_and_a_callback_that_waits_stops_the_sender_thread_until_the_buffer_is_full
3.5/in-code:
  tests:
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - NoteExampleTests.The_CSharp_examples_do_what_the_notes_say
    - NoteExampleTests.The_Python_examples_do_what_the_notes_say
    - ClientClaimTests.By_default_the_CSharp_producer_hashes_differently_from_Java_and_is_not_idempotent
    - ClientClaimTests.The_Python_producer_loses_what_it_has_not_sent_unless_it_is_flushed_and_is_not_idempotent_by_default

3.6/the-way:
  tests:
    - ClientClaimTests.The_caller_serializes_and_a_callback_that_waits_stops_the_sender_thread_until_the_buffer_is_full
    - ClientClaimTests.A_full_batch_leaves_before_linger_ms_and_batches_for_one_leader_share_a_request
    - ClientClaimTests.Errors_of_the_producer_say_where_it_stopped_and_a_failed_record_has_offset_minus_1
3.6/two-threads:
  tests:
    - ClientClaimTests.The_caller_serializes_and_a_callback_that_waits_stops_the_sender_thread_until_the_buffer_is_full
    - ClientClaimTests.Send_returns_before_the_record_is_stored_and_flush_and_close_wait_for_it
3.6/the-answer:
  tests:
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - NoteExampleTests.The_CSharp_examples_do_what_the_notes_say
    - NoteExampleTests.The_Python_examples_do_what_the_notes_say
    - ClientClaimTests.Errors_of_the_producer_say_where_it_stopped_and_a_failed_record_has_offset_minus_1
    - ClientClaimTests.The_caller_serializes_and_a_callback_that_waits_stops_the_sender_thread_until_the_buffer_is_full
    - ReplicationClaimTests.Acks_all_waits_for_the_whole_ISR_even_when_min_insync_replicas_have_the_record
3.6/where-it-stopped:
  tests:
    - ClientClaimTests.Errors_of_the_producer_say_where_it_stopped_and_a_failed_record_has_offset_minus_1
    - ClientClaimTests.The_caller_serializes_and_a_callback_that_waits_stops_the_sender_thread_until_the_buffer_is_full
    - FailoverClaimTests.With_min_insync_replicas_3_and_one_broker_down_the_producer_retries_until_its_delivery_timeout
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on

3.7/read-a-log:
  tests:
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - ReplicationClaimTests.Acks_all_waits_for_the_whole_ISR_even_when_min_insync_replicas_have_the_record
3.7/read-a-flow:
  tests:
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ClientClaimTests.The_caller_serializes_and_a_callback_that_waits_stops_the_sender_thread_until_the_buffer_is_full
    - ClientClaimTests.Send_returns_before_the_record_is_stored_and_flush_and_close_wait_for_it
    - ReplicationClaimTests.Acks_all_waits_for_the_whole_ISR_even_when_min_insync_replicas_have_the_record
3.7/read-the-keys:
  tests:
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
    - ClientClaimTests.Without_a_key_the_producer_stays_for_a_batch_size_and_reaches_every_partition
    - ClientClaimTests.A_partition_number_overrides_the_partitioner_which_overrides_the_key
3.7/draw-a-conclusion:
  tests:
    - ReplicationClaimTests.With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all
    - FailoverClaimTests.With_min_insync_replicas_3_and_one_broker_down_the_producer_retries_until_its_delivery_timeout
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes

4.1/reads-and-stays:
  tests:
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - ClusterClaimTests.A_consumer_is_sent_to_a_follower_only_if_it_names_that_followers_rack
4.1/consumer-code:
  tests:
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - NoteExampleTests.The_CSharp_examples_do_what_the_notes_say
    - NoteExampleTests.The_Python_examples_do_what_the_notes_say
    - ClientClaimTests.Poll_joins_the_group_and_other_threads_may_only_call_wakeup
4.1/connect:
  tests:
    - NoteClaimTests.The_settings_of_a_note_are_accepted_by_the_client_or_node_that_they_are_for
    - ClientClaimTests.One_bootstrap_address_that_answers_is_enough
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ClientLogTests.The_Java_client_reports_faults_with_the_level_logger_and_words_of_the_simulation

4.2/why-pull:
  tests:
    - TopicClaimTests.A_fetch_is_answered_when_enough_data_is_there_or_its_time_is_up
    - ClientClaimTests.Max_poll_records_divides_what_one_fetch_brought
4.2/long-poll:
  tests:
    - TopicClaimTests.A_fetch_is_answered_when_enough_data_is_there_or_its_time_is_up
4.2/fetch-settings:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.A_fetch_is_answered_when_enough_data_is_there_or_its_time_is_up
    - ClientClaimTests.Max_poll_records_divides_what_one_fetch_brought
4.2/catch-up:
  nothing-to-run: arithmetic

4.3/share-or-copy:
  tests:
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
4.3/idle-members:
  tests:
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
4.3/inspect-a-group:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - CommandTests.Every_command_that_a_bank_calls_right_does_what_it_says
    - ClientClaimTests.A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner
4.3/group-life:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - MessageTests.What_a_question_quotes_of_a_tool_is_what_it_prints
    - CoordinatorLossScenarios.Coordinator_that_is_killed_is_followed_by_one_that_knows_everything
    - ClientClaimTests.Poll_joins_the_group_and_other_threads_may_only_call_wakeup
    - ClientClaimTests.Commits_are_kept_in_the_offsets_topic_until_the_empty_group_is_deleted

4.4/assignors:
  tests:
    - ClientClaimTests.Range_and_RoundRobin_assign_as_in_the_table
    - ClientClaimTests.Eager_rebalances_revoke_all_partitions_and_the_others_only_those_that_move
4.4/scale-out:
  tests:
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
    - ClientClaimTests.The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key
4.4/rebalance:
  tests:
    - ReleaseClaimTests.The_new_consumer_protocol_is_on_from_release_4_0
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - ClientLogTests.The_Java_client_reports_faults_with_the_level_logger_and_words_of_the_simulation
    - ClientClaimTests.Eager_rebalances_revoke_all_partitions_and_the_others_only_those_that_move
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
    - ClientClaimTests.A_static_member_restarts_without_a_rebalance
4.4/stay-in-the-group:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ClassicGroupScenarios.Member_that_does_not_beat_is_removed
    - ClientLogTests.The_Java_client_reports_faults_with_the_level_logger_and_words_of_the_simulation

4.5/next-offset:
  tests:
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - ClientClaimTests.Commits_are_kept_in_the_offsets_topic_until_the_empty_group_is_deleted
4.5/measure-lag:
  tests:
    - ClientClaimTests.A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner
4.5/where-to-start:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - NoteClaimTests.The_console_consumer_prints_offset_key_and_value_and_a_commit_overrides_from_beginning
    - ClientLogTests.The_Java_client_reports_faults_with_the_level_logger_and_words_of_the_simulation
    - ClientClaimTests.Auto_offset_reset_applies_without_a_commit_and_when_the_committed_record_is_gone
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
4.5/rewind:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - CommandTests.Every_command_that_a_bank_calls_right_does_what_it_says
    - MessageTests.What_a_question_quotes_of_a_tool_is_what_it_prints
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - NoteExampleTests.The_CSharp_examples_do_what_the_notes_say
    - NoteExampleTests.The_Python_examples_do_what_the_notes_say
    - TopicClaimTests.A_dry_run_shows_the_new_offset_and_only_execute_commits_it

4.6/when-to-commit:
  tests:
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
4.6/auto-commit:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - AutoCommitTests.A_killed_consumer_repeats_as_much_as_the_question_says
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says
    - ClientClaimTests.Auto_commit_happens_in_a_later_poll_for_all_that_earlier_polls_returned
4.6/manual-commit:
  documented:
    - claim: A listener turns auto-commit off and commits after each poll, or after each record with the ack mode RECORD.
      about: Spring
      source: https://github.com/spring-projects/spring-kafka/blob/v4.1.1/spring-kafka-docs/src/main/antora/modules/ROOT/pages/kafka/receiving-messages/message-listener-container.adoc#committing-offsets
  tests:
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says
    - ClientLogTests.The_Java_client_reports_faults_with_the_level_logger_and_words_of_the_simulation
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - NoteExampleTests.The_CSharp_examples_do_what_the_notes_say
    - NoteExampleTests.The_Python_examples_do_what_the_notes_say
    - ClientClaimTests.CommitSync_waits_for_the_response_and_commitAsync_does_not
    - ClientClaimTests.CommitSync_retries_after_a_transient_error_and_commitAsync_does_not

4.7/whole-path:
  tests:
    - NoteExampleTests.The_Java_examples_do_what_the_notes_say
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - ClientClaimTests.A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner
4.7/read-the-picture:
  tests:
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
4.7/diagnose:
  tests:
    - ClientClaimTests.A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner
    - ClientClaimTests.Eager_rebalances_revoke_all_partitions_and_the_others_only_those_that_move
    - CodeQuestionTests.The_code_of_a_question_compiles_and_does_what_its_key_says

5.1/one-cluster:
  tests:
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
5.1/find-the-broker:
  tests:
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ClientClaimTests.One_bootstrap_address_that_answers_is_enough
    - ClientLogTests.The_Java_client_reports_faults_with_the_level_logger_and_words_of_the_simulation
5.1/who-decides:
  tests:
    - ControllerLossScenarios.Controller_that_is_killed_is_followed_by_another
    - BrokerLossScenarios.Leader_that_is_killed_is_replaced_and_comes_back_as_a_follower
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - FailoverClaimTests.Without_a_controller_writes_and_reads_go_on_but_no_topic_is_created
    - ReleaseClaimTests.A_node_does_not_start_with_the_settings_of_a_ZooKeeper_cluster
    - NoteSettingTests.Every_setting_that_a_note_names_exists
5.1/grow-a-cluster:
  tests:
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions

5.2/stores-and-serves:
  tests:
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - TopicClaimTests.New_records_are_served_without_a_disk_read_and_those_that_left_the_page_cache_come_from_the_disk_once
5.2/identity:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - BrokerClaimTests.A_new_partition_goes_to_the_folder_with_the_fewest_and_old_ones_stay_when_a_disk_is_added
    - ClusterClaimTests.A_broker_cannot_join_with_the_id_of_a_running_one_or_with_another_cluster_id
5.2/roles:
  tests:
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - ClusterClaimTests.Controllers_vote_and_brokers_observe
5.2/stopping:
  documented:
    - claim: kafka-server-stop.sh sends SIGTERM.
      about: files outside the jars
      source: https://github.com/apache/kafka/blob/trunk/bin/kafka-server-stop.sh
  tests:
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - BrokerClaimTests.Only_a_clean_shutdown_leaves_a_marker_and_without_it_the_ends_of_the_logs_are_checked
    - ProcessClaimTests.One_process_serves_both_roles_and_on_SIGTERM_it_flushes_its_logs_and_leaves_the_marker

5.3/folders:
  tests:
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
    - BrokerClaimTests.A_new_partition_goes_to_the_folder_with_the_fewest_and_old_ones_stay_when_a_disk_is_added
5.3/segments:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
5.3/indexes:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.The_index_has_an_entry_for_about_every_4_KB_and_reserves_10_MB_while_its_segment_is_active
    - ClientClaimTests.A_lookup_starts_at_the_largest_index_entry_that_is_not_above_the_offset
5.3/disk-usage:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NoteClaimTests.A_follower_that_lags_is_smaller_shows_an_offsetLag_of_0_and_does_not_hold_up_acks_all
    - TopicClaimTests.The_index_has_an_entry_for_about_every_4_KB_and_reserves_10_MB_while_its_segment_is_active
    - TopicClaimTests.The_reserved_part_of_an_index_takes_no_space_on_the_disk

5.4/replicas-and-isr:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - BrokerLossScenarios.Broker_that_hangs_leaves_the_isr_and_returns
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
    - FailoverClaimTests.A_follower_that_does_not_catch_up_leaves_the_ISR_although_its_broker_is_not_fenced
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
5.4/when-a-write-counts:
  tests:
    - ReplicationClaimTests.Acks_all_waits_for_the_whole_ISR_even_when_min_insync_replicas_have_the_record
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - ReplicationClaimTests.With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all
5.4/read-the-state:
  tests:
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.A_follower_that_does_not_catch_up_leaves_the_ISR_although_its_broker_is_not_fenced
5.4/set-it-up:
  tests:
    - CommandTests.Every_command_that_a_bank_calls_right_does_what_it_says
    - NodeTests.A_cluster_keeps_its_smallest_ISR_whatever_the_file_says_later
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - ClusterClaimTests.A_created_topic_gets_the_controllers_defaults_and_an_automatic_one_the_brokers
    - ReleaseClaimTests.A_new_cluster_stores_its_minimum_ISR_from_release_4_1
5.4/taking-over:
  tests:
    - BrokerLossScenarios.Leader_that_is_killed_is_replaced_and_comes_back_as_a_follower
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.With_an_empty_ISR_a_cleanly_stopped_replica_of_the_ELR_leads_and_a_lagging_one_does_not

5.5/per-partition:
  tests:
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
5.5/who-serves:
  tests:
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - ClusterClaimTests.A_consumer_is_sent_to_a_follower_only_if_it_names_that_followers_rack
5.5/preferred-leader:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.An_empty_server_with_the_old_id_copies_the_replicas_and_the_controller_gives_leadership_back
5.5/balance-leaders:
  tests:
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - ClusterClaimTests.An_election_changes_the_leader_only_after_the_replicas_were_reordered

5.6/majority:
  tests:
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - ControllerLossScenarios.Controller_that_is_killed_is_followed_by_another
    - FailoverClaimTests.Without_a_controller_writes_and_reads_go_on_but_no_topic_is_created
    - ClusterClaimTests.Controllers_vote_and_brokers_observe
    - QuorumClaimTests.Two_controllers_need_both
    - QuorumClaimTests.Four_controllers_need_three
    - QuorumClaimTests.Of_five_split_controllers_only_three_that_are_in_step_decide_unless_the_others_have_another_list
5.6/three-and-two:
  tests:
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - ReplicationClaimTests.With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.With_min_insync_replicas_3_and_one_broker_down_the_producer_retries_until_its_delivery_timeout
5.6/two-brokers:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.With_min_insync_replicas_3_and_one_broker_down_the_producer_retries_until_its_delivery_timeout
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
5.6/one-at-a-time:
  tests:
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - QuorumClaimTests.Of_five_split_controllers_only_three_that_are_in_step_decide_unless_the_others_have_another_list
    - ReplicationClaimTests.Each_follower_gets_a_copy_over_the_internal_listener_and_two_failures_lose_only_the_acks_1_record

5.7/noticing:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - BrokerLossScenarios.Leader_that_is_killed_is_replaced_and_comes_back_as_a_follower
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.A_broker_that_stops_unannounced_leads_until_its_session_expires_and_then_each_of_its_partitions_gets_a_new_leader
    - ClientClaimTests.The_controller_checks_sessions_about_once_a_second
5.7/next-leader:
  tests:
    - ReplicationClaimTests.With_one_of_three_brokers_stopped_the_others_store_as_much_as_before_and_send_more
    - FailoverClaimTests.With_an_empty_ISR_a_cleanly_stopped_replica_of_the_ELR_leads_and_a_lagging_one_does_not
    - FailoverClaimTests.After_a_power_cut_a_replica_leaves_the_ELR_and_an_unclean_election_loses_what_only_the_old_leader_had
    - ReleaseClaimTests.The_ELR_is_on_from_release_4_1
5.7/unclean-election:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - FailoverClaimTests.After_a_power_cut_a_replica_leaves_the_ELR_and_an_unclean_election_loses_what_only_the_old_leader_had
5.7/what-clients-see:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - ReplicationClaimTests.With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all
    - CoordinatorLossScenarios.Coordinator_that_is_killed_is_followed_by_one_that_knows_everything
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - FailoverClaimTests.With_min_insync_replicas_3_and_one_broker_down_the_producer_retries_until_its_delivery_timeout

5.8/by-disk:
  tests:
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - ClientClaimTests.Batches_stay_compressed_and_waiting_for_each_record_makes_batches_of_one_that_gain_nothing
5.8/by-network:
  tests:
    - ReplicationClaimTests.With_one_of_three_brokers_stopped_the_others_store_as_much_as_before_and_send_more
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - ReplicationClaimTests.Each_follower_gets_a_copy_over_the_internal_listener_and_two_failures_lose_only_the_acks_1_record
5.8/one-down:
  tests:
    - ReplicationClaimTests.With_one_of_three_brokers_stopped_the_others_store_as_much_as_before_and_send_more
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - ClusterClaimTests.Replicas_go_to_different_racks_so_a_broker_alone_in_its_rack_holds_more
5.8/partition-count:
  documented:
    - claim: The default of vm.max_map_count is 65,530.
      about: Linux
      source: https://docs.kernel.org/admin-guide/sysctl/vm.html#max-map-count
  tests:
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
    - TopicClaimTests.A_broker_maps_the_two_indexes_of_each_segment_into_memory
    - TopicClaimTests.A_process_can_map_an_index_only_until_it_has_max_map_count_mappings
    - FailoverClaimTests.A_broker_that_stops_unannounced_leads_until_its_session_expires_and_then_each_of_its_partitions_gets_a_new_leader

6.1/image-and-container:
  tests:
    - ContainerClaimTests.A_container_shares_the_kernel_and_reads_any_file_of_the_host_that_is_mounted
    - ContainerClaimTests.A_volume_outlives_its_container_and_a_stopped_container_keeps_its_name
6.1/install-and-start:
  nothing-to-run: another product
6.1/fix-permissions:
  tests:
    - SetupClaimTests.Docker_tells_a_daemon_that_is_not_running_from_a_socket_without_permission
    - ContainerClaimTests.A_container_shares_the_kernel_and_reads_any_file_of_the_host_that_is_mounted

6.2/run-container:
  tests:
    - ContainerClaimTests.The_broker_of_the_note_answers_on_the_host_port_and_keeps_its_records_until_the_container_is_removed
    - ContainerClaimTests.A_stopped_container_starts_again_with_its_files
6.2/format-and-start:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - BrokerClaimTests.A_new_partition_goes_to_the_folder_with_the_fewest_and_old_ones_stay_when_a_disk_is_added
6.2/reach-it:
  tests:
    - NoteClaimTests.The_settings_of_a_note_are_accepted_by_the_client_or_node_that_they_are_for
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - BrokerClaimTests.A_client_is_told_the_advertised_address_of_its_listener_and_fails_if_that_is_wrong
6.2/check-it:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - CommandTests.Every_command_that_a_bank_calls_right_does_what_it_says

6.3/create-a-topic:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - MessageTests.What_a_question_quotes_of_a_tool_is_what_it_prints
    - TopicClaimTests.If_not_exists_avoids_the_error_for_a_name_that_is_taken
    - BrokerClaimTests.New_defaults_for_partitions_spare_old_topics_but_a_new_size_limit_reaches_them
6.3/send-lines:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NoteClaimTests.The_console_consumer_prints_offset_key_and_value_and_a_commit_overrides_from_beginning
    - TopicClaimTests.In_a_terminal_the_console_producer_prints_its_prompt_before_anything_is_typed
6.3/read-them-back:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - TopicClaimTests.The_console_consumer_is_a_new_group_at_each_start_and_skips_old_records_unless_told_otherwise
6.3/look-inside:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - TopicClaimTests.The_console_consumer_is_a_new_group_at_each_start_and_skips_old_records_unless_told_otherwise
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on

6.4/delete-topics:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.A_producer_or_a_consumer_creates_a_missing_topic_with_the_defaults_even_after_it_was_deleted
6.4/stop-cleanly:
  tests:
    - TopicClaimTests.The_console_consumer_is_a_new_group_at_each_start_and_skips_old_records_unless_told_otherwise
    - BrokerClaimTests.Only_a_clean_shutdown_leaves_a_marker_and_without_it_the_ends_of_the_logs_are_checked
6.4/remove-containers:
  tests:
    - ContainerClaimTests.The_broker_of_the_note_answers_on_the_host_port_and_keeps_its_records_until_the_container_is_removed
    - ContainerClaimTests.A_stopped_container_starts_again_with_its_files
    - ContainerClaimTests.A_volume_outlives_its_container_and_a_stopped_container_keeps_its_name
6.4/leave-nothing:
  tests:
    - ContainerClaimTests.Pruning_removes_stopped_containers

7.1/which-file:
  documented:
    - claim: The download has server.properties, broker.properties and controller.properties, with these roles.
      about: files outside the jars
      source: https://github.com/apache/kafka/tree/trunk/config
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - NodeTests.Lines_that_a_bank_puts_into_a_nodes_file_are_in_force_after_a_restart
7.1/properties-syntax:
  tests:
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - ConfigClaimTests.In_a_file_the_smaller_unit_of_time_wins_and_of_two_equal_names_the_last
    - BrokerClaimTests.New_defaults_for_partitions_spare_old_topics_but_a_new_size_limit_reaches_them
7.1/in-a-container:
  tests:
    - ClientClaimTests.The_image_turns_variables_into_settings_except_the_heap_and_the_cluster_id
    - ImageClaimTests.Given_no_settings_the_image_uses_its_defaults_and_formats_its_storage_with_CLUSTER_ID
    - ImageClaimTests.Variables_override_a_mounted_file_which_replaces_the_defaults
    - ImageClaimTests.A_single_variable_replaces_all_defaults_so_that_process_roles_is_missing
    - ContainerClaimTests.The_image_starts_with_the_settings_of_a_mounted_folder
7.1/value-in-force:
  tests:
    - ConfigClaimTests.The_most_specific_value_wins_survives_a_restart_and_gives_way_to_the_next_when_deleted
    - NodeTests.Lines_that_a_bank_puts_into_a_nodes_file_are_in_force_after_a_restart

7.2/unique-id:
  tests:
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - ClusterClaimTests.A_broker_cannot_join_with_the_id_of_a_running_one_or_with_another_cluster_id
    - FailoverClaimTests.An_empty_server_with_the_old_id_copies_the_replicas_and_the_controller_gives_leadership_back
7.2/cluster-id:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - CommandTests.Every_command_that_a_bank_calls_right_does_what_it_says
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
    - ClusterClaimTests.A_broker_cannot_join_with_the_id_of_a_running_one_or_with_another_cluster_id
7.2/meta-properties:
  tests:
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - BrokerClaimTests.A_new_partition_goes_to_the_folder_with_the_fewest_and_old_ones_stay_when_a_disk_is_added

7.3/what-roles-do:
  tests:
    - ControllerLossScenarios.Controller_that_is_killed_is_followed_by_another
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - FailoverClaimTests.Without_a_controller_writes_and_reads_go_on_but_no_topic_is_created
7.3/set-roles:
  tests:
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
7.3/combined-or-apart:
  tests:
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - ControllerLossScenarios.Controller_that_is_killed_is_followed_by_another
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - QuorumClaimTests.Four_controllers_need_three
    - ProcessClaimTests.One_process_serves_both_roles_and_on_SIGTERM_it_flushes_its_logs_and_leaves_the_marker

7.4/listen-and-advertise:
  tests:
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - BrokerClaimTests.A_client_is_told_the_advertised_address_of_its_listener_and_fails_if_that_is_wrong
    - ProcessClaimTests.An_empty_host_or_0_0_0_0_accepts_connections_on_every_interface_and_an_address_only_on_its_own
7.4/several-listeners:
  tests:
    - NoteClaimTests.The_settings_of_a_note_are_accepted_by_the_client_or_node_that_they_are_for
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - BrokerClaimTests.A_client_is_told_the_advertised_address_of_its_listener_and_fails_if_that_is_wrong
7.4/protocol-map:
  tests:
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - BrokerClaimTests.A_client_is_told_the_advertised_address_of_its_listener_and_fails_if_that_is_wrong
    - ProtocolClaimTests.Each_protocol_encrypts_and_authenticates_as_the_table_says_and_SSL_can_require_a_client_certificate
7.4/node-to-node:
  tests:
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - ReplicationClaimTests.Each_follower_gets_a_copy_over_the_internal_listener_and_two_failures_lose_only_the_acks_1_record

7.5/find-controllers:
  tests:
    - NoteClaimTests.The_settings_of_a_note_are_accepted_by_the_client_or_node_that_they_are_for
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
7.5/majority:
  tests:
    - ControllerLossScenarios.Controller_that_is_killed_is_followed_by_another
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
    - FailoverClaimTests.Without_a_controller_writes_and_reads_go_on_but_no_topic_is_created
    - QuorumClaimTests.Two_controllers_need_both
7.5/read-quorum:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - ClusterClaimTests.Controllers_vote_and_brokers_observe
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
    - QuorumClaimTests.Of_five_split_controllers_only_three_that_are_in_step_decide_unless_the_others_have_another_list
7.5/change-voters:
  documented:
    - claim: 4.1 added the upgrade from a static to a dynamic quorum.
      about: older releases
      source: https://kafka.apache.org/43/operations/kraft/#upgrade
  tests:
    - NoteClaimTests.A_static_quorum_takes_another_voter_only_after_its_upgrade_to_a_dynamic_one
    - QuorumClaimTests.Of_five_split_controllers_only_three_that_are_in_step_decide_unless_the_others_have_another_list

7.6/time-settings:
  tests:
    - ConfigClaimTests.In_a_file_the_smaller_unit_of_time_wins_and_of_two_equal_names_the_last
    - ConfigClaimTests.The_most_specific_value_wins_survives_a_restart_and_gives_way_to_the_next_when_deleted
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
7.6/size-settings:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - NoteSettingTests.Kafka_accepts_and_refuses_settings_as_the_notes_say
    - TopicClaimTests.Retention_bytes_applies_to_each_partition_before_the_time_is_up_and_keeps_at_least_that_much
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
7.6/roll-settings:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ConfigClaimTests.In_a_file_the_smaller_unit_of_time_wins_and_of_two_equal_names_the_last
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
7.6/compaction:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - TopicClaimTests.Compaction_keeps_the_newest_value_of_each_key_at_its_offset_and_refuses_records_without_a_key

7.7/defaults-for-new:
  tests:
    - ConfigClaimTests.An_override_that_is_set_to_the_default_hides_a_later_change_of_the_default
    - ConfigClaimTests.The_most_specific_value_wins_survives_a_restart_and_gives_way_to_the_next_when_deleted
    - BrokerClaimTests.New_defaults_for_partitions_spare_old_topics_but_a_new_size_limit_reaches_them
7.7/partitions-and-copies:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
    - ClusterClaimTests.A_created_topic_gets_the_controllers_defaults_and_an_automatic_one_the_brokers
    - ClientClaimTests.Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over
7.7/safe-writes:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - ReplicationClaimTests.With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all
    - NodeTests.A_cluster_keeps_its_smallest_ISR_whatever_the_file_says_later
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
7.7/auto-create:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.A_producer_or_a_consumer_creates_a_missing_topic_with_the_defaults_even_after_it_was_deleted
    - ClientClaimTests.Errors_of_the_producer_say_where_it_stopped_and_a_failed_record_has_offset_minus_1

7.8/large-messages:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - MessageTests.What_a_question_quotes_of_a_tool_is_what_it_prints
    - ClientLogTests.The_Java_client_reports_faults_with_the_level_logger_and_words_of_the_simulation
    - TopicClaimTests.Max_message_bytes_is_a_limit_of_each_topic
    - BrokerClaimTests.New_defaults_for_partitions_spare_old_topics_but_a_new_size_limit_reaches_them
7.8/internal-topics:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - ClientClaimTests.Commits_are_kept_in_the_offsets_topic_until_the_empty_group_is_deleted
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
7.8/unclean-leader:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - FailoverClaimTests.After_a_power_cut_a_replica_leaves_the_ELR_and_an_unclean_election_loses_what_only_the_old_leader_had
7.8/forbid-deletion:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ConfigClaimTests.With_topic_deletion_disabled_a_request_to_delete_fails
7.8/racks-and-groups:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ClusterClaimTests.Replicas_go_to_different_racks_so_a_broker_alone_in_its_rack_holds_more
    - BrokerClaimTests.A_new_group_collects_members_and_assigns_nothing_during_the_initial_delay

7.9/same-and-different:
  tests:
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
    - ClusterClaimTests.A_broker_cannot_join_with_the_id_of_a_running_one_or_with_another_cluster_id
7.9/complete-file:
  tests:
    - NoteClaimTests.The_settings_of_a_note_are_accepted_by_the_client_or_node_that_they_are_for
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
7.9/bring-it-up:
  tests:
    - CommandTests.Every_Kafka_command_in_a_note_does_what_it_says
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
7.9/survive-one:
  tests:
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - CoordinatorLossScenarios.Coordinator_that_is_killed_is_followed_by_one_that_knows_everything

7.10/static-or-dynamic:
  tests:
    - ConfigClaimTests.Dynamic_settings_can_be_changed_by_command_and_static_ones_cannot
    - NodeTests.Lines_that_a_bank_puts_into_a_nodes_file_are_in_force_after_a_restart
7.10/precedence:
  tests:
    - ConfigClaimTests.The_most_specific_value_wins_survives_a_restart_and_gives_way_to_the_next_when_deleted
7.10/rolling-restart:
  tests:
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
7.10/check-and-undo:
  tests:
    - ConfigClaimTests.The_most_specific_value_wins_survives_a_restart_and_gives_way_to_the_next_when_deleted
    - ConfigClaimTests.An_override_that_is_set_to_the_default_hides_a_later_change_of_the_default

8.1/why-compose:
  tests:
    - ComposeClaimTests.Services_find_each_other_by_name_and_stop_down_and_down_v_remove_more_and_more
8.1/install-plugin:
  tests:
    - SetupClaimTests.The_commands_of_the_note_install_a_plugin_that_Docker_finds_only_while_it_is_executable
8.1/install-faults:
  tests:
    - SetupClaimTests.The_commands_of_the_note_install_a_plugin_that_Docker_finds_only_while_it_is_executable
    - SetupClaimTests.A_program_for_another_processor_gives_an_exec_format_error
    - SetupClaimTests.Docker_tells_a_daemon_that_is_not_running_from_a_socket_without_permission
    - SetupClaimTests.Curl_saves_an_error_page_unless_it_has_the_option_f

8.2/get-the-files:
  tests:
    - SetupClaimTests.Curl_saves_an_error_page_unless_it_has_the_option_f
8.2/read-compose:
  tests:
    - ComposeClaimTests.The_service_of_the_note_publishes_on_loopback_only_and_does_not_start_if_its_port_is_taken
8.2/map-variables:
  tests:
    - ClientClaimTests.The_image_turns_variables_into_settings_except_the_heap_and_the_cluster_id
    - ImageClaimTests.Given_no_settings_the_image_uses_its_defaults_and_formats_its_storage_with_CLUSTER_ID
8.2/adapt-it:
  tests:
    - BrokerClaimTests.A_client_is_told_the_advertised_address_of_its_listener_and_fails_if_that_is_wrong
    - ComposeClaimTests.Config_refuses_a_file_that_is_indented_with_tabs

8.3/start-and-watch:
  tests:
    - FailoverClaimTests.Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up
    - ComposeClaimTests.Up_waits_for_health_checks_only_when_asked_and_leaves_unchanged_services_alone
8.3/read-logs:
  tests:
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - ComposeClaimTests.A_killed_service_shows_exit_code_137_and_no_error_in_its_log
    - ComposeClaimTests.The_service_of_the_note_publishes_on_loopback_only_and_does_not_start_if_its_port_is_taken
8.3/stop-one-node:
  tests:
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - ControllerLossScenarios.Controller_that_is_killed_is_followed_by_another
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.Without_a_controller_writes_and_reads_go_on_but_no_topic_is_created
8.3/right-address:
  tests:
    - BrokerClaimTests.A_client_is_told_the_advertised_address_of_its_listener_and_fails_if_that_is_wrong

8.4/replicated-topic:
  tests:
    - ReplicationClaimTests.Acks_all_waits_for_the_whole_ISR_even_when_min_insync_replicas_have_the_record
    - ReplicationClaimTests.With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all
    - FailoverClaimTests.Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions
8.4/write-and-read:
  tests:
    - ClusterClaimTests.Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes
    - ClientClaimTests.One_bootstrap_address_that_answers_is_enough
    - CoordinatorLossScenarios.Coordinator_that_is_killed_is_followed_by_one_that_knows_everything
8.4/during-outage:
  tests:
    - NoteClaimTests.With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on
    - NoteClaimTests.With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected
    - ReplicationClaimTests.With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
8.4/after-outage:
  tests:
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
    - FailoverClaimTests.An_empty_server_with_the_old_id_copies_the_replicas_and_the_controller_gives_leadership_back

8.5/pause-or-remove:
  tests:
    - ComposeClaimTests.Services_find_each_other_by_name_and_stop_down_and_down_v_remove_more_and_more
8.5/start-over:
  tests:
    - NodeTests.What_a_question_quotes_of_a_node_is_what_it_says
    - BrokerClaimTests.Only_a_clean_shutdown_leaves_a_marker_and_without_it_the_ends_of_the_logs_are_checked
8.5/shut-down-order:
  tests:
    - BrokerClaimTests.Only_a_clean_shutdown_leaves_a_marker_and_without_it_the_ends_of_the_logs_are_checked
8.5/find-remains:
  tests:
    - ComposeClaimTests.Services_find_each_other_by_name_and_stop_down_and_down_v_remove_more_and_more
    - ComposeClaimTests.A_service_that_left_the_file_is_removed_only_as_an_orphan

9.1/three-measures:
  nothing-to-run: hardware
9.1/sequential:
  tests:
    - ClientClaimTests.Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
9.1/page-cache:
  tests:
    - TopicClaimTests.A_record_is_acknowledged_and_read_before_it_is_flushed_unless_the_topic_asks_for_a_flush
    - TopicClaimTests.New_records_are_served_without_a_disk_read_and_those_that_left_the_page_cache_come_from_the_disk_once
9.1/read-iostat:
  tests:
    - SetupClaimTests.Iostat_has_the_columns_that_the_note_explains

9.2/hdd-or-ssd:
  nothing-to-run: hardware
9.2/volume-limits:
  tests:
    - BrokerClaimTests.A_new_partition_goes_to_the_folder_with_the_fewest_and_old_ones_stay_when_a_disk_is_added
9.2/local-or-network:
  tests:
    - FailoverClaimTests.An_empty_server_with_the_old_id_copies_the_replicas_and_the_controller_gives_leadership_back
9.2/price:
  tests:
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records

9.3/formula:
  tests:
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
9.3/headroom:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - ClientClaimTests.Batches_stay_compressed_and_waiting_for_each_record_makes_batches_of_one_that_gain_nothing
9.3/by-size:
  tests:
    - TopicClaimTests.Retention_bytes_applies_to_each_partition_before_the_time_is_up_and_keeps_at_least_that_much
9.3/segments:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - TopicClaimTests.Retention_bytes_applies_to_each_partition_before_the_time_is_up_and_keeps_at_least_that_much

9.4/small-and-cheap:
  tests:
    - NoteClaimTests.The_settings_of_a_note_are_accepted_by_the_client_or_node_that_they_are_for
    - ConfigClaimTests.In_a_file_the_smaller_unit_of_time_wins_and_of_two_equal_names_the_last
    - TopicClaimTests.Retention_bytes_applies_to_each_partition_before_the_time_is_up_and_keeps_at_least_that_much
9.4/steady-service:
  tests:
    - ReplicationClaimTests.With_one_of_three_brokers_stopped_the_others_store_as_much_as_before_and_send_more
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
9.4/heavy-load:
  tests:
    - ClusterClaimTests.Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records
    - ClientClaimTests.A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups
    - ClusterClaimTests.More_brokers_or_compression_lower_what_a_broker_writes_and_partitions_or_reads_leave_the_total_as_it_is
    - TopicClaimTests.New_records_are_served_without_a_disk_read_and_those_that_left_the_page_cache_come_from_the_disk_once
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
9.4/long-keeping:
  tests:
    - BrokerClaimTests.Tiered_storage_takes_closed_segments_serves_those_past_local_retention_and_deletes_them_after_retention_ms

9.5/data-folders:
  tests:
    - NoteClaimTests.The_settings_of_a_note_are_accepted_by_the_client_or_node_that_they_are_for
    - BrokerClaimTests.A_new_partition_goes_to_the_folder_with_the_fewest_and_old_ones_stay_when_a_disk_is_added
    - BrokerClaimTests.A_reassignment_moves_a_replica_with_its_records_to_another_folder_of_its_broker
9.5/retention-and-room:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - TopicClaimTests.Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age
    - TopicClaimTests.Retention_bytes_applies_to_each_partition_before_the_time_is_up_and_keeps_at_least_that_much
9.5/leave-flush-alone:
  tests:
    - ProcessClaimTests.With_a_flush_interval_of_one_record_the_thread_that_handles_a_write_flushes_it
    - TopicClaimTests.A_record_is_acknowledged_and_read_before_it_is_flushed_unless_the_topic_asks_for_a_flush
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
9.5/threads:
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
    - BrokerClaimTests.Five_folders_with_three_recovery_threads_each_are_checked_by_fifteen_threads

9.6/full-disk:
  tests:
    - BrokerClaimTests.A_broker_survives_a_failed_folder_unless_it_is_the_first_which_holds_its_metadata_or_the_last
    - TopicClaimTests.Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on
    - FailoverClaimTests.A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election
9.6/one-disk-fails:
  tests:
    - BrokerClaimTests.A_broker_survives_a_failed_folder_unless_it_is_the_first_which_holds_its_metadata_or_the_last
9.6/own-disk:
  documented:
    - claim: XFS wrote faster and more steadily than ext4, and noatime is safe.
      about: Linux
      source: https://kafka.apache.org/43/operations/hardware-and-os/
  tests:
    - NoteSettingTests.A_default_that_a_note_states_is_Kafkas
9.6/watch-and-grow:
  nothing-to-run: arithmetic
