import { useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { describeLevelError } from '#content';
import { translate } from '#i18n';
import { isRecord } from '#kernel';
import {
  type ClusterDescription,
  completeDescription,
  type LevelError,
  parseClusterDescription,
} from '#levels';
import { drawCabling, toCabling } from '#report';
import { createHardware } from '#session';
import { archiveLevelRun } from '../../game/level-runs.ts';
import { createRandomSeed } from '../../game/random-seed.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import {
  type DescribedId,
  isOwnClusterId,
  type OwnClusterId,
  toSandboxLevelId,
} from '../../platform/routes/sandbox-ids.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';
import { Markup } from '../../play/print/markup.tsx';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { FieldErrors } from '../../shell/controls/field.tsx';
import { FileButton } from '../../shell/controls/file-button.tsx';
import { Form } from '../../shell/controls/form.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { readDescription, writeDescription } from '../own-clusters.ts';
import { templateDescriptions } from '../templates/descriptions.ts';
import { exportDescription, readDescriptionFile } from './description-file.ts';
import { type Draft, deriveDefaults, toDraft, toWrittenDescription } from './draft.ts';
import { DescriptionFormContext } from './form-context.ts';
import { FormSections } from './form-sections.tsx';
import './describe.css';

/** Edits one of the user's clusters, or describes a new one, beginning with a template. */
export function DescribeScreen({ source }: { readonly source: DescribedId | null }) {
  const { storage } = useServices();
  const start = useResolvedValue(async () => {
    const id = source ?? 'active-passive';
    return isOwnClusterId(id)
      ? ((await readDescription(storage, id)) ?? templateDescriptions['active-passive'])
      : templateDescriptions[id];
  }, source ?? '');
  return start === null ? <LoadingScreen /> : <DescribeForm source={source} start={start} />;
}

const formatError = (error: LevelError): string =>
  Object.values(describeLevelError(error, translate)).join(' ');

function DescribeForm({
  source,
  start,
}: {
  readonly source: DescribedId | null;
  readonly start: ClusterDescription;
}) {
  const { t } = useTranslation('describe');
  const services = useServices();
  const page = useRef<HTMLElement>(null);
  const draftKey = `cluster-draft:${source}`;
  // Every change is kept, so that it can be undone. Typing in one field is one change.
  const [history, setHistory] = useState((): readonly Draft[] => {
    const stored = readSessionValue(draftKey);
    return [toDraft(start), ...(isRecord(stored) ? [stored as unknown as Draft] : [])];
  });
  const [typing, setTyping] = useState<string | undefined>();
  const [fileErrors, setFileErrors] = useState<readonly string[]>([]);
  const draft = history.at(-1) as Draft;
  const parsed = useMemo(() => parseClusterDescription(toWrittenDescription(draft)), [draft]);
  const [valid, setValid] = useState(start);
  if (parsed.ok && parsed.value !== valid) setValid(parsed.value);
  const cabling = useMemo(() => toCabling(createHardware(completeDescription(valid))), [valid]);
  const errors = parsed.ok ? [] : parsed.error.filter(({ path }) => path !== typing);
  const update = (next: readonly Draft[], path?: string) => {
    writeSessionValue(draftKey, next.length > 1 ? next.at(-1) : null);
    setHistory(next);
    setTyping(path);
  };
  const form = {
    draft,
    defaults: deriveDefaults(draft, parsed.ok ? [] : parsed.error),
    change: (next: Draft, path?: string) =>
      update([...(path !== undefined && path === typing ? history.slice(0, -1) : history), next], path),
    listErrors: (path: string) =>
      errors.filter((one) => one.path.replace(/(?<=owners)\[\d+]$/, '') === path).map(formatError),
  };
  const ifValid = (action: (description: ClusterDescription) => unknown) => () => {
    flushSync(() => setTyping(undefined));
    const invalid = page.current?.querySelector<HTMLElement>(
      '[aria-invalid=true], .describe-list > .app-field-errors:has(p) ~ button',
    );
    return parsed.ok ? action(parsed.value) : invalid?.focus();
  };
  const build = async (description: ClusterDescription) => {
    const sandboxId: OwnClusterId =
      source !== null && isOwnClusterId(source) ? source : `own-${createRandomSeed()}`;
    await archiveLevelRun(services, toSandboxLevelId(sandboxId), () =>
      writeDescription(services.storage, sandboxId, description),
    );
    writeSessionValue(draftKey, null);
    navigate({ screen: 'sandbox', sandboxId });
  };
  const importFile = async (file: File) => {
    const read = await readDescriptionFile(file);
    setFileErrors(
      read.ok ? [] : read.error.map((one) => `${one.file}:${one.line} ${one.path}: ${formatError(one)}`),
    );
    if (read.ok) form.change(toDraft(read.value));
  };
  return (
    <div className="app-screen">
      <main className="app-page describe-page" id="main" tabIndex={-1} ref={page}>
        <header className="app-page-header">
          <h1>{t('title')}</h1>
          <div className="app-row">
            <FileButton accept={['.yaml', '.yml']} onSelect={([file]) => void importFile(file)}>
              {t('import')}
            </FileButton>
            <ActionButton onPress={ifValid(exportDescription)}>{t('export')}</ActionButton>
          </div>
        </header>
        <p className="app-text">{t('lead')}</p>
        <FieldErrors messages={fileErrors} />
        <div className="describe-columns">
          {/* An error that appeared on blur would move a button away from under the pointer. */}
          <DescriptionFormContext value={form}>
            <Form
              noValidate
              onSubmit={ifValid(build)}
              onClick={() => setTyping(undefined)}
              onKeyUp={({ key }) => key === 'Tab' && setTyping(undefined)}
            >
              <FormSections />
              <div className="describe-actions">
                <ActionButton kind="primary" type="submit">
                  {t('build')}
                </ActionButton>
                <ActionButton isDisabled={history.length === 1} onPress={() => update(history.slice(0, -1))}>
                  {t('undo')}
                </ActionButton>
                <LinkButton kind="quiet" href={hrefOf({ screen: 'sandbox', sandboxId: null })}>
                  {t('back')}
                </LinkButton>
                <p role="status">{errors.length > 0 && t('errors', { count: errors.length })}</p>
              </div>
              {source !== null && isOwnClusterId(source) && <p className="app-hint">{t('replacesRun')}</p>}
            </Form>
          </DescriptionFormContext>
          <figure className="describe-diagram">
            <Markup html={drawCabling(cabling, translate)} />
            <figcaption>{t(parsed.ok ? 'diagram' : 'diagramOutdated')}</figcaption>
          </figure>
        </div>
      </main>
    </div>
  );
}
