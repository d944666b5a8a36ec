// The parts of TypeDoc's model that read-api.ts uses. TypeDoc is installed on demand, so its own
// types are missing when the workspace is checked.

export interface CommentPart {
  readonly kind: "text" | "code" | "inline-tag";
  readonly text: string;
}

export interface Comment {
  readonly summary: readonly CommentPart[];
  readonly blockTags: readonly { readonly tag: string; readonly content: readonly CommentPart[] }[];
}

/** A type, which prints as TypeScript. */
export interface Type {
  toString(): string;
  /** Present for an object literal or a function type. */
  readonly declaration?: Reflection;
}

/** A module, declaration, signature or parameter. */
export interface Reflection {
  readonly name: string;
  readonly kind: number;
  readonly flags: {
    readonly isOptional: boolean;
    readonly isRest: boolean;
    readonly isStatic: boolean;
  };
  readonly parent?: Reflection;
  readonly comment?: Comment;
  type?: Type;
  readonly children?: readonly Reflection[];
  readonly signatures?: readonly Reflection[];
  readonly getSignature?: Reflection;
  readonly parameters?: readonly Reflection[];
  readonly typeParameters?: readonly Reflection[];
  readonly extendedTypes?: readonly Type[];
  /** Present for a re-export of a declaration that is documented elsewhere. */
  getTargetReflectionDeep?(): Reflection;
}

export interface SignatureNode {
  /** The return type. */
  readonly type?: { getText(): string };
}

export interface CompilerSymbol {
  readonly name: string;
  readonly flags: number;
  getDocumentationComment(checker: TypeChecker): readonly { readonly text: string }[];
}

export interface CompilerType {
  readonly flags: number;
  getProperties(): readonly CompilerSymbol[];
}

export interface TypeChecker {
  getDeclaredTypeOfSymbol(symbol: CompilerSymbol): CompilerType;
  getTypeOfSymbol(symbol: CompilerSymbol): CompilerType;
  typeToString(type: CompilerType, enclosing: undefined, flags: number): string;
}

export interface ConverterContext {
  readonly checker: TypeChecker;
  getSymbolFromReflection(reflection: Reflection): CompilerSymbol | undefined;
}
