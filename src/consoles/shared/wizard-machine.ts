import type {
  Command,
  CommandResult,
  Reason,
  ReasonCode,
  ReasonParams,
  ResourceParameterFields,
} from '#domain';

/** The name of a cluster resource parameter, which rejection messages can show as a field label. */
type ParameterName = keyof ResourceParameterFields;

/** A wizard's current page and the input from all pages, so that Back loses nothing. */
export interface WizardState<Fields, Page extends string> {
  readonly page: Page;
  readonly fields: Fields;
}

/** Defines a wizard's pages, validation and final command. */
export interface WizardSpec<Fields, Page extends string> {
  /** Returns the pages in order. They can depend on earlier selections. */
  readonly getPages: (fields: Fields) => readonly Page[];
  /** Builds the command that Finish submits. */
  readonly buildCommand: (fields: Fields) => Command;
  /** Returns the page on which the user can fix a rejection, or null to report it on the last input page. */
  readonly findErrorPage: (reason: ReasonCode, fields: Fields, params: ReasonParams) => Page | null;
  /** Checks a page for empty required fields before the engine is queried. */
  readonly findMissingInput: (page: Page, fields: Fields) => Reason | null;
}

/**
 * Returns why Next is disabled on the current page, or null. The engine validates the partially completed
 * command, and errors that belong to later pages are ignored. On the last input page, every error counts.
 */
export function validateWizardPage<Fields, Page extends string>(
  spec: WizardSpec<Fields, Page>,
  state: WizardState<Fields, Page>,
  lastInputPage: Page,
  query: (command: Command) => CommandResult,
): Reason | null {
  const missing = spec.findMissingInput(state.page, state.fields);
  if (missing !== null) return missing;
  const result = query(spec.buildCommand(state.fields));
  if (result.ok) return null;
  const pages = spec.getPages(state.fields);
  const pageIndex = pages.indexOf(state.page);
  const errorPage = spec.findErrorPage(result.reason, state.fields, result.params);
  const errorIndex = errorPage === null ? pages.indexOf(lastInputPage) : pages.indexOf(errorPage);
  return errorIndex <= pageIndex ? { reason: result.reason, params: result.params } : null;
}

/** Returns an error if any of the names is blank. */
export function validateRequiredNames(...names: readonly string[]): Reason | null {
  return names.some((name) => name.trim() === '') ? { reason: 'name.empty', params: {} } : null;
}

/** Returns an error that identifies the parameter if its value is blank. */
export function validateRequiredParameter(parameter: ParameterName, value: string): Reason | null {
  return value.trim() === '' ? { reason: 'parameter.missing', params: { parameter } } : null;
}
