import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, ServicePack } from '#domain';
import { getExchangeBuild } from '#domain/selectors';
import { RadioGroup } from '#ui';
import { describeExchangeVersion } from '../shared/exchange-version.ts';
import { WarningList } from '../shared/warning-list.tsx';

/** Shows the version of the node's program files, and whether an earlier update was interrupted (F2-28). */
export function WelcomePage({ computer }: { readonly computer: ComputerNode }): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const { name: node, exchange } = computer;
  return (
    <div className="k-stack">
      <p>{t('update.welcomeText', { node })}</p>
      <p>
        <b>
          {exchange === null
            ? t('update.notInstalled')
            : t('update.installed', { version: describeExchangeVersion(exchange) })}
        </b>
      </p>
      {exchange?.partlyUpdated === true ? (
        <WarningList texts={[t('update.interrupted', { node })]} />
      ) : (
        <p>{t('update.welcomeHint')}</p>
      )}
    </div>
  );
}

export function SelectionPage(props: {
  readonly pack: ServicePack;
  readonly onPack: (pack: ServicePack) => void;
}): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  return (
    <div className="k-stack">
      <RadioGroup
        label={t('update.packs')}
        value={String(props.pack)}
        onChange={(id) => props.onPack(id === '2' ? 2 : 1)}
        options={([1, 2] as const).map((pack) => ({
          id: String(pack),
          label: t('update.pack', { pack, build: getExchangeBuild({ servicePack: pack }) }),
        }))}
      />
      <p>{t('update.cumulative')}</p>
    </div>
  );
}

export function SummaryPage(props: {
  readonly node: string;
  readonly pack: ServicePack;
  readonly duration: string;
  readonly warnings: readonly string[];
}): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const { node, pack, duration } = props;
  return (
    <div className="k-stack">
      <WarningList texts={props.warnings} />
      <p>{t('update.summaryText', { node, version: describeExchangeVersion({ servicePack: pack }) })}</p>
      <p>{t('update.restart', { node, duration })}</p>
      <p>{t('update.next')}</p>
    </div>
  );
}
