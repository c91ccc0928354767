import type { ExchangeVirtualServer, MailProtocol, World } from '#domain';
import { listActiveHostHeaders, protocolSettings, sameName } from '#domain/selectors';
import { hashOf } from '#kernel';
import {
  findBackEndSymptom,
  findMailbox,
  findStoreSymptom,
  listMailboxes,
  listMailDomains,
} from './mailboxes.ts';
import { qualifyName } from './names.ts';
import { type Connection, isFrontEndServer } from './ports.ts';
import { primaryAddress, type Sender } from './reachability.ts';

/** An open connection and the current state of the simulation. */
export interface ProtocolContext extends Connection {
  readonly world: World;
  readonly from: Sender;
}

/** A server's reply, which is never translated. Without `next`, the server closes the connection. */
export interface ProtocolReply {
  readonly lines: readonly string[];
  readonly next?: LineHandler;
}

type LineHandler = (context: ProtocolContext, text: string) => ProtocolReply;

const serverName = ({ world, host, listener }: ProtocolContext): string =>
  qualifyName(world, listener.evs?.name ?? host.name);

/** Splits a command into its lowercase verb and the remaining text. */
function parseCommand(text: string): readonly [verb: string, argument: string] {
  const [verb = '', ...rest] = text.trim().split(/\s+/);
  return [verb.toLowerCase(), rest.join(' ')];
}

function findReply<T>(replies: Readonly<Record<string, T>>, verb: string): T | undefined {
  return Object.hasOwn(replies, verb) ? replies[verb] : undefined;
}

/** The last step that an SMTP client has completed. */
type SmtpStage = 'connected' | 'greeted' | 'sender' | 'recipient';

const smtpReply = (stage: SmtpStage, ...lines: readonly string[]): ProtocolReply => ({
  lines,
  next: (context, text) => handleSmtp(context, stage, text),
});

/** Returns the address in an argument such as `TO:<user1@corp.example>`, or undefined if it is malformed. */
const parsePath = (keyword: string, argument: string): string | undefined =>
  new RegExp(`^${keyword}: ?<?([^<> ]*)>?$`, 'i').exec(argument)?.[1];

function addSender(stage: SmtpStage, argument: string): ProtocolReply {
  const address = parsePath('from', argument);
  if (stage === 'connected') return smtpReply(stage, '503 5.5.2 Send HELO first');
  if (stage !== 'greeted') return smtpReply(stage, '503 5.5.2 Sender already specified');
  if (address === undefined) return smtpReply(stage, '501 5.5.4 Invalid address');
  return smtpReply('sender', `250 2.1.0 ${address}....Sender OK`);
}

/** Accepts any recipient in the organization's domains, and does not relay to other domains. */
function addRecipient(world: World, stage: SmtpStage, argument: string): ProtocolReply {
  const address = parsePath('to', argument) ?? '';
  if (stage === 'connected' || stage === 'greeted') return smtpReply(stage, '503 5.5.2 Send MAIL FROM first');
  if (address === '') return smtpReply(stage, '501 5.5.4 Invalid address');
  const [, domain] = address.toLowerCase().split('@');
  return domain === undefined || listMailDomains(world).includes(domain)
    ? smtpReply('recipient', `250 2.1.5 ${address}`)
    : smtpReply(stage, `550 5.7.1 Unable to relay for ${address}`);
}

const readMessageBody: LineHandler = (context, text) => {
  if (text.trim() !== '.') return { lines: [], next: readMessageBody };
  const id = `${hashOf(context.world.now).slice(0, 12)}@${serverName(context)}`;
  return smtpReply('greeted', `250 2.6.0 <${id}> Queued mail for delivery`);
};

function handleSmtp(context: ProtocolContext, stage: SmtpStage, text: string): ProtocolReply {
  const [verb, argument] = parseCommand(text);
  const hello = `${serverName(context)} Hello [${primaryAddress(context.world, context.from)}]`;
  const replies: Readonly<Record<string, () => ProtocolReply>> = {
    helo: () => smtpReply('greeted', `250 ${hello}`),
    ehlo: () => smtpReply('greeted', `250-${hello}`, '250-SIZE', '250-ENHANCEDSTATUSCODES', '250 OK'),
    mail: () => addSender(stage, argument),
    rcpt: () => addRecipient(context.world, stage, argument),
    data: () =>
      stage === 'recipient'
        ? { lines: ['354 Start mail input; end with <CRLF>.<CRLF>'], next: readMessageBody }
        : smtpReply(stage, '503 5.5.2 Send RCPT TO first'),
    rset: () => smtpReply(stage === 'connected' ? stage : 'greeted', '250 2.0.0 Resetting'),
    noop: () => smtpReply(stage, '250 2.0.0 OK'),
    help: () => smtpReply(stage, '214 HELO EHLO MAIL RCPT DATA RSET NOOP HELP QUIT'),
    quit: () => ({ lines: [`221 2.0.0 ${serverName(context)} closing connection`] }),
  };
  return findReply(replies, verb)?.() ?? smtpReply(stage, '500 5.3.3 Unrecognized command');
}

/** Returns why a POP3 or IMAP4 logon fails, or null. Mailbox users have no simulated passwords. */
function findLogonError({ world, listener }: ProtocolContext, user: string, password: string): string | null {
  const mailbox = findMailbox(world, user);
  if (mailbox === undefined || password === '') return 'Logon failure: unknown user name or bad password.';
  if (mailbox.evs.id !== listener.evs?.id) return 'The mailbox is not on this server.';
  const symptom = findStoreSymptom(world, mailbox);
  if (symptom === null) return null;
  return symptom === 'logonFailed' ? 'No logon server is available.' : 'The mailbox is not available.';
}

interface Pop3State {
  readonly user: string;
  readonly isLoggedOn: boolean;
}

const newPop3State: Pop3State = { user: '', isLoggedOn: false };

const pop3Reply = (state: Pop3State, ...lines: readonly string[]): ProtocolReply => ({
  lines,
  next: (context, text) => handlePop3(context, state, text),
});

function handlePop3(context: ProtocolContext, state: Pop3State, text: string): ProtocolReply {
  const [verb, argument] = parseCommand(text);
  if (verb === 'quit') return { lines: ['+OK POP3 server signing off.'] };
  if (state.isLoggedOn) {
    const replies: Readonly<Record<string, readonly string[]>> = {
      stat: ['+OK 0 0'],
      list: ['+OK 0 0', '.'],
      noop: ['+OK'],
      retr: ['-ERR No such message.'],
    };
    return pop3Reply(state, ...(findReply(replies, verb) ?? ['-ERR Protocol error.']));
  }
  if (verb === 'user' && argument !== '') return pop3Reply({ ...state, user: argument }, '+OK');
  if (verb !== 'pass' || state.user === '') return pop3Reply(state, '-ERR Protocol error.');
  const error = findLogonError(context, state.user, argument);
  return error === null
    ? pop3Reply({ ...state, isLoggedOn: true }, '+OK User successfully logged on.')
    : pop3Reply(newPop3State, `-ERR ${error}`);
}

const handleImap4: LineHandler = (context, text) => {
  const [tag = '', verb = '', user = '', password = ''] = text.trim().split(/\s+/);
  const reply = (...lines: readonly string[]) => ({ lines, next: handleImap4 });
  const replies: Readonly<Record<string, () => ProtocolReply>> = {
    capability: () => reply('* CAPABILITY IMAP4 IMAP4rev1', `${tag} OK CAPABILITY completed.`),
    login: () => {
      const error = findLogonError(context, user, password);
      return reply(error === null ? `${tag} OK LOGIN completed.` : `${tag} NO ${error}`);
    },
    logout: () => ({ lines: ['* BYE IMAP4rev1 server signing off.', `${tag} OK LOGOUT completed.`] }),
  };
  return findReply(replies, verb.toLowerCase())?.() ?? reply(`${tag || '*'} BAD Protocol error.`);
};

const INVALID_HOST = '400 Bad Request (Invalid Hostname)';
const SSL_REQUIRED = '403 Forbidden';
const UNAUTHORIZED = '401 Unauthorized';

/** Returns the status of an anonymous request. A working `/exchange` directory asks for credentials. */
function findHttpStatus(
  { world, host, listener: { evs } }: ProtocolContext,
  path: string,
  hostHeader?: string,
): string {
  const rejectsHost = (server: ExchangeVirtualServer): boolean =>
    hostHeader !== undefined && !listActiveHostHeaders(server).some((name) => sameName(name, hostHeader));
  if (evs !== undefined && rejectsHost(evs)) return INVALID_HOST; // I-45
  if (evs !== undefined && protocolSettings(evs, 'http').requireSsl === true) return SSL_REQUIRED; // E-75
  if (path === '/') return '200 OK';
  const [, directory = '', alias = ''] = path.toLowerCase().split('/');
  const servesOwa = evs !== undefined || (host.node !== undefined && isFrontEndServer(world, host.node));
  if (!servesOwa || !['exchange', 'public'].includes(directory)) return '404 Not Found';
  const mailbox =
    findMailbox(world, alias) ?? listMailboxes(world, 1).find((one) => (evs ?? one.evs).id === one.evs.id);
  if (mailbox === undefined) return evs === undefined ? '503 Service Unavailable' : UNAUTHORIZED;
  const symptom = evs === undefined ? findBackEndSymptom(world, mailbox) : findStoreSymptom(world, mailbox);
  if (symptom === 'sslRequired') return SSL_REQUIRED;
  if (symptom === null && rejectsHost(mailbox.evs)) return INVALID_HOST; // I-48
  return symptom === null || symptom === 'logonFailed' ? UNAUTHORIZED : '503 Service Unavailable';
}

function httpResponse(status: string, hasBody: boolean): ProtocolReply {
  const title = status === SSL_REQUIRED ? '403.4 Forbidden: SSL is required' : status;
  return {
    lines: [
      `HTTP/1.1 ${status}`,
      'Server: Microsoft-IIS/6.0',
      ...(status === UNAUTHORIZED ? ['WWW-Authenticate: Negotiate', 'WWW-Authenticate: Basic'] : []),
      'Content-Type: text/html',
      'Connection: close',
      ...(hasBody ? ['', `<html><body><h1>${title}</h1></body></html>`] : []),
    ],
  };
}

/** Reads a request line. If it names an HTTP version, headers follow until an empty line. */
const handleHttp: LineHandler = (context, text) => {
  const [method = '', path = '', version] = text.trim().split(/\s+/);
  if (method === '') return { lines: [], next: handleHttp };
  if (!/^(get|head)$/i.test(method) || !path.startsWith('/')) return httpResponse('400 Bad Request', true);
  const readHeader =
    (hostHeader?: string): LineHandler =>
    (current, header) =>
      header.trim() === ''
        ? httpResponse(findHttpStatus(current, path, hostHeader), /^get$/i.test(method))
        : { lines: [], next: readHeader(/^host:\s*([^\s:]+)/i.exec(header)?.[1] ?? hostHeader) };
  return version === undefined ? readHeader()(context, '') : { lines: [], next: readHeader() };
};

/** What each kind of server sends when a client connects. */
export const greetings: Readonly<Record<MailProtocol, (context: ProtocolContext) => ProtocolReply>> = {
  smtp: (context) =>
    smtpReply(
      'connected',
      `220 ${serverName(context)} Microsoft ESMTP MAIL Service, Version: 6.0.3790 ready`,
    ),
  pop3: (context) =>
    pop3Reply(newPop3State, `+OK Exchange Server 2003 POP3 server (${serverName(context)}) ready.`),
  imap4: (context) => ({
    lines: [`* OK Exchange Server 2003 IMAP4rev1 server (${serverName(context)}) ready.`],
    next: handleImap4,
  }),
  http: () => ({ lines: [], next: handleHttp }),
};
