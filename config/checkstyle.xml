<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- For new files, tests included. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <module name="BeforeExecutionExclusionFileFilter">
    <!-- From checkstyle-exempt.properties. -->
    <property name="fileNamePattern" value="${exempt}" default="^$"/>
  </module>
  <module name="SuppressWarningsFilter"/>
  <module name="SuppressionSingleFilter">
    <!-- Of the rules on conditions, only the brackets are also for tests. -->
    <property name="checks" value="MatchXpath|Complexity"/>
    <property name="message" value="^(?!This condition mixes)"/>
    <property name="files" value="src.(test|bench).java"/>
  </module>
  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="FileLength"><property name="max" value="400"/></module>
  <module name="LineLength"><property name="max" value="140"/></module>
  <module name="TreeWalker">
    <module name="AvoidStarImport"/>
    <module name="RedundantImport"/>
    <module name="UnusedImports"/>
    <module name="UnusedLocalVariable"/>
    <module name="TypeName"/>
    <module name="MethodName"/>
    <module name="MemberName"/>
    <module name="ParameterName"/>
    <module name="LocalVariableName"/>
    <module name="ConstantName"/>
    <module name="ModifierOrder"/>
    <module name="NeedBraces"/>
    <module name="LeftCurly"/>
    <module name="RightCurly"/>
    <module name="OneStatementPerLine"/>
    <module name="MultipleVariableDeclarations"/>
    <module name="OneTopLevelClass"/>
    <module name="WhitespaceAfter"/>
    <module name="EmptyCatchBlock"/>
    <module name="EmptyStatement"/>
    <module name="EqualsHashCode"/>
    <module name="FallThrough"/>
    <module name="StringLiteralEquality"/>
    <module name="SimplifyBooleanExpression"/>
    <module name="UpperEll"/>
    <module name="MethodLength"><property name="max" value="60"/></module>

    <!-- One decision a line. A place that reads better as it is has @SuppressWarnings("checkstyle:ID"), and the reason in a comment. -->
    <module name="SuppressWarningsHolder"/>
    <module name="MatchXpath">
      <property name="id" value="ternaries"/>
      <property name="query" value="//QUESTION[.//QUESTION][not(ancestor::QUESTION)]"/>
      <message key="matchxpath.match" value="A ternary inside a ternary: use an early return, a switch or a table."/>
    </module>
    <module name="MatchXpath">
      <property name="id" value="brackets"/>
      <property name="query" value="//LOR/LAND[not(preceding-sibling::*[1][self::LPAREN])]"/>
      <message key="matchxpath.match" value="This condition mixes &amp;&amp; and ||: put brackets around the &amp;&amp; part."/>
    </module>
    <module name="BooleanExpressionComplexity">
      <property name="id" value="operands"/>
      <!-- Three operators join four operands. -->
      <property name="max" value="3"/>
      <property name="tokens" value="LAND, LOR"/>
    </module>
    <module name="CyclomaticComplexity">
      <property name="id" value="decisions"/>
      <property name="max" value="15"/>
      <property name="switchBlockAsSingleDecisionPoint" value="true"/>
    </module>
  </module>
</module>
