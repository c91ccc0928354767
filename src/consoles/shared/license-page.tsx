import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandResult, ComputerNode, World } from '#domain';
import { listEvssOnNode } from '#domain/selectors';
import { NumberField, RadioGroup, useRetainedState, WizardError, type WizardPage } from '#ui';
import { getRejectionMessage, warningTexts } from './reason-text.ts';
import type { CommandRunner } from './use-commands.tsx';
import { WarningList } from './warning-list.tsx';

/**
 * Returns the wizard page for choosing the virtual server and license size, and the resulting command.
 * GOexchange Setup and the license wizard share it (GX-43).
 */
export function useLicenseSelectionPage(
  type: 'installGoExchange' | 'licenseGoExchange',
  world: World,
  computer: ComputerNode,
  commands: CommandRunner,
) {
  const { t } = useTranslation('consoles-goexchange');
  const [picked, setPicked] = useRetainedState('license.picked', computer.goexchange?.evs);
  const [typed, setTyped] = useRetainedState<number | null>('license.typed', null);
  const node = computer.name;
  const offered = listEvssOnNode(world, computer);
  const chosen = offered.find(({ name }) => offered.length === 1 || name === picked);
  const bought = world.boughtLicences;
  const mailboxes = bought?.mailboxes ?? typed ?? chosen?.users ?? 0;
  const command = { type, node, mailboxes, ...(chosen === undefined ? {} : { evs: chosen.name }) };
  const result = commands.query(command);
  const fields = (
    <div className="k-stack">
      <RadioGroup
        label={t('licence.offered', { node })}
        value={chosen?.name ?? null}
        onChange={setPicked}
        options={offered.map(({ name, users }) => ({
          id: name,
          label: name,
          description: t('licence.mailboxes', { count: users }),
        }))}
      />
      {bought === undefined ? (
        <NumberField label={t('licence.size')} value={mailboxes} min={0} max={100_000} onChange={setTyped} />
      ) : (
        <p className="k-status">{t('licence.bought', { count: bought.licences, mailboxes })}</p>
      )}
      <ValidationMessages result={result} />
    </div>
  );
  const page: WizardPage = {
    id: 'server',
    title: t('licence.page'),
    subtitle: t('licence.pageSub'),
    content: offered.length === 0 ? <p role="status">{getRejectionMessage(result)}</p> : fields,
    canNext: result.ok,
    nextDisabledReason: getRejectionMessage(result),
  };
  return { page, command };
}

/** Shows the engine's warnings or rejection reason below a form. */
export function ValidationMessages({ result }: { readonly result: CommandResult }): ReactNode {
  return (
    <>
      <WarningList texts={warningTexts(result)} />
      <WizardError reason={getRejectionMessage(result)} />
    </>
  );
}
