import { useTranslation } from 'react-i18next';
import { clientKinds } from '#domain';
import { browserLocations, getGenerationRules, nlbPlugs } from '#domain/selectors';
import { toLevelKey } from './draft-errors.ts';
import { CheckboxGroupField, DebouncedTextField, LevelSelectField, parseWholeNumber } from './fields.tsx';
import { EditorItem, EditorSection } from './section.tsx';
import { useLevelDraft } from './use-level-draft.ts';

type Mapping = Readonly<Record<string, unknown>>;

const valueAt = (root: object, path: readonly string[]): unknown =>
  path.reduce<unknown>((value, key) => (value as Mapping | null | undefined)?.[key], root);

/** Returns the outermost key that would be left empty if the value at `path` were deleted. */
function findKeyToDelete(level: object, path: readonly string[]): readonly string[] {
  const parent = path.slice(0, -1);
  const hasSiblings = Object.keys(valueAt(level, parent) ?? {}).some((key) => key !== path.at(-1));
  return parent.length === 0 || hasSiblings ? path : findKeyToDelete(level, parent);
}

/** Returns a function that sets an optional value in `level.yaml`, or deletes it if it is undefined. */
function useSetOptional() {
  const { draft } = useLevelDraft();
  return (path: readonly string[], value: unknown) => {
    const { level } = draft.state.get();
    if (value === valueAt(level, path)) return;
    draft.edit([
      { file: 'level.yaml', path: value === undefined ? findKeyToDelete(level, path) : path, value },
    ]);
  };
}

/** Edits the client types, the front-end servers, and how browsers reach Outlook Web Access. */
export function ClientAccessSection() {
  const { t } = useTranslation(['editor', 'room', 'consoles-nlb']);
  const { level } = useLevelDraft().state;
  const set = useSetOptional();
  if (!getGenerationRules(level).supportsExchange) return null;
  return (
    <EditorSection id="access" title={t('room:ways.title')} text={t('editor:access.text')}>
      <ShareFields
        name={t('editor:access.clients')}
        path={['clients']}
        options={clientKinds.map((id) => ({ id, label: t(`room:ways.kind.${id}`) }))}
      />
      <CheckboxGroupField
        label={t('editor:access.frontEnds')}
        valueKeys={[toLevelKey(['frontEnds'])]}
        values={level.frontEnds ?? []}
        options={(level.computers ?? []).map(({ name }) => ({ id: name, label: name }))}
        onChange={(names) => set(['frontEnds'], names.length === 0 ? undefined : names)}
      />
      <div className="editor-row">
        <DebouncedTextField
          label={t('editor:access.owaName')}
          valueKeys={[toLevelKey(['webAccess', 'owaName'])]}
          value={level.webAccess?.owaName ?? ''}
          hint={t('editor:access.owaNameHint')}
          onChange={(typed) => set(['webAccess', 'owaName'], typed.trim().toLowerCase() || undefined)}
        />
        <LevelSelectField
          label={t('editor:access.nlbPlug')}
          valueKeys={[toLevelKey(['webAccess', 'nlbPlug'])]}
          value={level.webAccess?.nlbPlug ?? 'vlan'}
          options={nlbPlugs.map((id) => ({ id, label: t(`consoles-nlb:lan.plug.${id}`) }))}
          onChange={(id) => set(['webAccess', 'nlbPlug'], id === 'vlan' ? undefined : id)}
        />
      </div>
      <ShareFields
        name={t('editor:access.usersFrom')}
        path={['webAccess', 'usersFrom']}
        options={browserLocations.map((id) => ({ id, label: t(`editor:access.location.${id}`) }))}
      />
    </EditorSection>
  );
}

/** Edits a ratio, with one field for each share. */
function ShareFields(props: {
  readonly name: string;
  readonly path: readonly string[];
  readonly options: readonly { readonly id: string; readonly label: string }[];
}) {
  const { level } = useLevelDraft().state;
  const set = useSetOptional();
  return (
    <EditorItem name={props.name}>
      <div className="editor-row">
        {props.options.map(({ id, label }) => {
          const path = [...props.path, id];
          return (
            <DebouncedTextField
              key={id}
              label={label}
              valueKeys={[toLevelKey(path)]}
              inputMode="numeric"
              value={String(valueAt(level, path) ?? '')}
              onChange={(typed) => set(path, typed.trim() === '' ? undefined : parseWholeNumber(typed))}
            />
          );
        })}
      </div>
    </EditorItem>
  );
}
