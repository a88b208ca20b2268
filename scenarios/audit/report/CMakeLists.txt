# The result as text, HTML, JSON and JUnit.
