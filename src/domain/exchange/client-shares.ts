/**
 * A type of mail client. `outlook` works online, and `outlookCached` works on a local copy of the mailbox
 * (F-52).
 */
export type ClientKind = 'outlook' | 'outlookCached' | 'owa' | 'pop3' | 'imap4';

/**
 * The relative share of each client kind among the users of every EVS. For example, 3 and 1 mean 75% and 25%.
 */
export type ClientShares = Readonly<Partial<Record<ClientKind, number>>>;
