import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { type ClientKind, clientKinds, type World } from '#domain';
import { getClientUserCounts, isInboundMailDelayed, listScoredEvss } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { Card } from '../../shell/controls/card.tsx';
import { ToneIcon } from '../../shell/tone.tsx';
import { compareBrowserLocations } from './browser-access.ts';

interface ClientAccess {
  readonly client: ClientKind;
  readonly users: number;
  readonly without: number;
}

/** Totals the users and affected users by client type, across all EVSs in service. */
function summarizeClientAccess(world: World): readonly ClientAccess[] {
  const found = listScoredEvss(world).flatMap(({ id }) => getClientUserCounts(world, id));
  return clientKinds.flatMap((client) => {
    const same = found.filter((one) => one.client === client);
    const sum = (value: (one: ClientAccess) => number) => same.reduce((total, one) => total + value(one), 0);
    return same.length === 0
      ? []
      : [{ client, users: sum(({ users }) => users), without: sum(({ without }) => without) }];
  });
}

/** Shows mailbox access by client type. Hidden in levels that do not define client types. */
export function ClientAccessPanel({ world }: { readonly world: World }) {
  const { t } = useTranslation('room');
  if (world.clients === undefined) return null;
  const entries = summarizeClientAccess(world);
  const isMailQueued = listScoredEvss(world).some(({ id }) => isInboundMailDelayed(world, id));
  return (
    <section className="side-part" aria-labelledby="ways-title">
      <h2 className="app-eyebrow" id="ways-title">
        {t('ways.title')}
      </h2>
      <Card className="ways">
        {entries.length === 0 && <p>{t('ways.none')}</p>}
        <ul aria-labelledby="ways-title">
          {entries.map((entry) => (
            <ClientAccessRow key={entry.client} {...entry}>
              {entry.client === 'owa' && <BrowserDetails world={world} />}
            </ClientAccessRow>
          ))}
        </ul>
        {isMailQueued && (
          <p className="ways-waits">
            <ToneIcon tone="warning" /> {t('ways.waits')}
          </p>
        )}
      </Card>
    </section>
  );
}

/** Shows the address that browsers use and where it works. It reports symptoms only, never the cause. */
function BrowserDetails({ world }: { readonly world: World }) {
  const { t } = useTranslation('room');
  const name = world.surroundings.owaName;
  return (
    <>
      {name !== undefined && <p className="side-quiet">{t('ways.address', { name })}</p>}
      {compareBrowserLocations(world).map(({ from, state }) => (
        <p key={from} className="side-quiet">
          {t(`ways.from.${from}`, { state: t(`ways.state.${state}`) })}
        </p>
      ))}
    </>
  );
}

function ClientAccessRow({
  client,
  users,
  without,
  children,
}: ClientAccess & { readonly children: ReactNode }) {
  const { t } = useTranslation('room');
  const tone = without === 0 ? 'good' : client === 'outlookCached' ? 'warning' : 'alarm';
  return (
    <li>
      <p className="way-line" data-tone={tone}>
        <span>{t(`ways.kind.${client}`)}</span>
        <span>
          <ToneIcon tone={tone} />{' '}
          {t('ways.able', { able: formatNumber(users - without), users: formatNumber(users) })}
        </span>
      </p>
      <div className="way-bar" data-tone={tone} aria-hidden="true">
        <div style={{ inlineSize: `${(100 * (users - without)) / Math.max(1, users)}%` }} />
      </div>
      {without > 0 && client === 'outlookCached' && <p className="side-quiet">{t('ways.cached')}</p>}
      {children}
    </li>
  );
}
