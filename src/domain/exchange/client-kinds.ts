import type { ResourceTypeName } from '../cluster/world.ts';
import type { ClientKind } from './client-shares.ts';

/** The mail client kinds, in display order. */
export const clientKinds = [
  'outlook',
  'outlookCached',
  'owa',
  'pop3',
  'imap4',
] as const satisfies readonly ClientKind[];

/**
 * The protocol resource that each client needs. Null for Outlook, which connects directly to the store (E-16
 * to E-19, E-44).
 */
export const resourceTypeByClient: Readonly<Record<ClientKind, ResourceTypeName | null>> = {
  outlook: null,
  outlookCached: null,
  owa: 'Microsoft Exchange HTTP Server Instance',
  pop3: 'Microsoft Exchange POP3 Server Instance',
  imap4: 'Microsoft Exchange IMAP4 Server Instance',
};

/** The protocol resource that receives inbound mail (E-16). */
export const inboundMailResourceType: ResourceTypeName = 'Microsoft Exchange SMTP Server Instance';

/**
 * The downtime weight of each client kind, in percent [SIM]. Users in Cached Exchange Mode count less because
 * they can keep working and only new mail is delayed.
 */
export const downtimeWeightPercentByClient: Readonly<Record<ClientKind, number>> = {
  outlook: 100,
  outlookCached: 25,
  owa: 100,
  pop3: 100,
  imap4: 100,
};

/** The downtime weight, in percent, of a user who has an empty mailbox during dial-tone recovery (D-63). */
export const EMPTY_MAILBOX_WEIGHT_PERCENT = 30;

/** The downtime weight, in percent, of a user whose inbound mail is delayed [SIM]. */
export const DELAYED_MAIL_WEIGHT_PERCENT = 10;
