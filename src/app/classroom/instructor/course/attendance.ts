import type { GradebookRow } from '#classroom';
import { t } from '#i18n';

export const formatAttendance = (rows: readonly GradebookRow[]): string =>
  t('courses:attendance', { joined: rows.filter(({ hasJoined }) => hasJoined).length, count: rows.length });
