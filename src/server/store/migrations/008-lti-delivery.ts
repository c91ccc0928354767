export const ltiDeliveryMigration: readonly string[] = [
  // Why the last delivery of the result failed.
  'alter table lti_seats add column problem text',
  // A result that was achieved by this time replaces the grade of a submission that the platform already has.
  'alter table lti_seats add column regrade_until bigint not null default 0',
  "update lti_seats set regrade_until = submitted where sent like '% Completed'",
  // Earlier releases sent a regrade as a new submission, and gave up if Canvas had no attempt left for it.
  'update lti_seats set rejections = 0, retry_at = 0',
];
