export const ltiGradesMigration: readonly string[] = [
  // When the learner achieved the result; 0 if unknown.
  'alter table lti_seats add column submitted bigint not null default 0',
  // How often the platform has rejected the result, and when to send it next.
  'alter table lti_seats add column rejections integer not null default 0',
  'alter table lti_seats add column retry_at bigint not null default 0',
];
